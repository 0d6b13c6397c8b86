import { expect, it } from 'vitest';
import { fc, growth, property, story } from 'lockstep/kit';
import { Index } from './search-index';
import { rounded, searchNaively, write, type Page } from './naive';
import { found, query, shelf, similarIds, text } from './shelf';
import './merge-costs';

it(
  'removes a text, and says whether there was one',
  story('A page that was taken down must not be found any more, from this moment on.', (s) => {
    const index = shelf(s, { a: 'gift card', b: 'gift' });
    expect(index.remove('a')).toBe(true);
    expect(index.remove('a')).toBe(false);
    expect(index.remove('c')).toBe(false);
    expect(found(index, 'gift')).toEqual(['b']);
    expect(found(index, 'card')).toEqual([]);
  }),
);

it(
  'replaces the text of an id that is added again',
  story('A page was corrected. What it said before is not what it says.', (s) => {
    const index = shelf(s, { a: 'gift card', b: 'refund' });
    index.add('a', 'card refund');
    expect(found(index, 'gift')).toEqual([]);
    expect(found(index, 'refund')).toEqual(['a', 'b']);
    expect(found(index, '"card refund"')).toEqual(['a']);
    const { docs, length, counts } = index.stats(['gift', 'card', 'refund']);
    expect([docs, length]).toEqual([2, 3]);
    expect(counts).toEqual({ gift: 0, card: 1, refund: 2 });
  }),
);

it(
  'replaces a text by one with the same words in another order or number',
  story('Phrases and scores depend on positions and frequencies, not only on which words there are.', (s) => {
    const index = shelf(s, { a: 'gift card card' });
    index.add('a', 'card card gift');
    expect(found(index, '"gift card"')).toEqual([]);
    expect(found(index, '"card gift"')).toEqual(['a']);
    index.add('a', 'card gift gift');
    expect(index.search('gift', 1)).toEqual(shelf(s, { a: 'card gift gift' }).search('gift', 1));
  }),
);

it(
  'removes only the text with exactly that id',
  story('Taking one page down must not take down another with a similar id.', (s) => {
    const index = s.create('index', Index);
    for (const id of similarIds) index.add(id, 'card');
    for (const [i, id] of similarIds.entries()) {
      expect(index.remove(id)).toBe(true);
      expect(found(index, 'card')).toEqual(similarIds.slice(i + 1).sort());
    }
  }),
);

it(
  'counts what is gone nowhere, at once',
  story(
    'Words of deleted texts make rare words frequent, and the order wrong, until somebody tidies up.',
    (s) => {
      const index = shelf(s, { a: 'card', b: 'card refund', c: 'a long text that is in the way' });
      index.remove('c');
      index.remove('a');
      const fresh = shelf(s, { b: 'card refund' });
      expect(index.stats(['card', 'long'])).toEqual({ docs: 1, length: 2, counts: { card: 1, long: 0 } });
      expect(index.search('card', 10)).toEqual(fresh.search('card', 10));
    },
  ),
);

it(
  'takes a text again that was removed',
  story('Pages come back. An index that has only crossed them out hides the new one, too.', (s) => {
    const index = shelf(s, { a: 'gift card' });
    index.remove('a');
    index.add('a', 'gift');
    expect(found(index, 'gift')).toEqual(['a']);
    expect(found(index, 'card')).toEqual([]);
  }),
);

it(
  'loses and undoes nothing that is done during a merge',
  story('A merge of a large index takes minutes, and nobody stops deleting for that.', async (s) => {
    const index = shelf(s, { a: 'card gift', b: 'card', c: 'card', d: 'card gift' });
    index.remove('a');
    const merged = index.merge();
    index.remove('b');
    index.add('c', 'refund');
    // A change at each turn: where a merge pauses is up to the learner.
    let last = 'd';
    for (const id of 'efghijklmn') {
      index.remove(last);
      index.add((last = id), 'card gift');
      await Promise.resolve();
      for (const word of ['card', 'gift'])
        expect(found(index, word), `the texts with ‘${word}’ since the merge began`).toEqual([id]);
    }
    await merged;
    expect(found(index, 'card OR refund'), 'the texts after the merge').toEqual(['c', 'n']);
    expect(index.stats(['card', 'gift'])).toEqual({ docs: 2, length: 3, counts: { card: 1, gift: 1 } });
  }),
);

const change = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ does: fc.constant('add' as const), id: fc.constantFrom('x', 'y', 'z'), text }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ does: fc.constant('remove' as const), id: fc.constantFrom('x', 'y', 'z') }),
  },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('merge' as const) }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('wait' as const) }) },
);

it(
  'answers after any changes like an index that was filled anew',
  property(
    {
      why: 'After a year of changes, an index must know what it would know had it been made this morning.',
      seed: 3,
      runs: 150,
      of: fc.record({ changes: fc.array(change, { maxLength: 14 }), query }),
    },
    async ({ changes, query }, s) => {
      const index = s.create('index', Index);
      const pages = new Map<string, Page>();
      const merges: Promise<void>[] = [];
      const look = () => {
        const expected = searchNaively([...pages.values()], query);
        const hits = index.search(write(query), 10).map(({ id, score }) => ({ id, score: rounded(score) }));
        const byId = (list: typeof hits) => JSON.stringify([...list].sort((a, b) => (a.id < b.id ? -1 : 1)));
        if (byId(hits) !== byId(expected)) expect(hits).toEqual(expected);
      };
      for (const step of changes) {
        if (step.does === 'add') {
          index.add(step.id, step.text.join(' '));
          pages.set(step.id, { id: step.id, words: step.text });
        } else if (step.does === 'remove')
          expect(index.remove(step.id), 'whether there was a text to remove').toBe(pages.delete(step.id));
        else if (step.does === 'merge') merges.push(index.merge());
        else await Promise.resolve();
        look();
      }
      await Promise.all(merges);
      look();
    },
  ),
);

it(
  'removing a text costs the same in a large index as in a small one',
  story('One page is taken down. That is no reason to go through all others.', (s) => {
    s.say('fill small indexes with 100 texts each, and a large one with 20,000');
    s.say('remove texts from each, in turns, and compare what it costs');
    const costs = growth({
      sizes: [100, 20_000],
      build: () => new Index(),
      fill: (index: Index, i) => index.add(`${i}`, `common word${i % 50}`),
      steps: {
        remove: (index, i, size) => index.remove(`${(i * 7) % size}`),
      },
    });
    expect(costs).toEqual({ remove: 'flat' });
  }),
);
