import { expect, it } from 'vitest';
import { fc, growth, property, story, type Story } from 'lockstep/kit';
import { Index } from './search-index';
import { rounded, searchNaively, write } from './naive';
import { query, shelf, text } from './shelf';

const ids = (index: Index, query: string, k = 100) => index.search(query, k).map(({ id }) => id);

it(
  'scores a text by BM25',
  story(
    'A rare word says more, a second mention less than the first, and a long text mentions everything.',
    (s) => {
      const index = shelf(s, { a: 'card card refund', b: 'card', c: 'a page about something else' });
      const [first, second] = index.search('refund OR card', 10);
      // 3 texts with 9 words: 3 on average. `refund` is in one of them, `card` in two.
      const [refund, card] = [Math.log(1 + 2.5 / 1.5), Math.log(1 + 1.5 / 2.5)];
      expect(first?.id).toBe('a');
      expect(first?.score).toBeCloseTo((refund * 2.2) / 2.2 + (card * 4.4) / 3.2, 9);
      expect(second?.score).toBeCloseTo((card * 2.2) / (1.3 + 0.3), 9);
    },
  ),
);

it(
  'returns the k best, or as many as there are, the best first',
  story('Nobody looks at page two.', (s) => {
    const index = shelf(s, {
      long: 'card and much more that is about no such thing',
      best: 'card card',
      short: 'card',
    });
    expect(ids(index, 'card')).toEqual(['best', 'short', 'long']);
    expect(ids(index, 'card', 2)).toEqual(['best', 'short']);
    expect(ids(index, 'card', 0)).toEqual([]);
  }),
);

it(
  'puts texts that are as good as each other into the order of their ids',
  story('If chance decides, page two shows again what was on page one.', (s) => {
    const index = s.create('index', Index);
    for (const id of ['b', '10', 'a', '9', 'B']) index.add(id, 'card');
    expect(ids(index, 'card')).toEqual(['10', '9', 'B', 'a', 'b']);
    expect(ids(index, 'card', 2)).toEqual(['10', '9']);
  }),
);

it(
  'ranks by scores that differ only in the eighth decimal',
  story('In a large collection, scores are close. Rounding them turns the ranking into ties.', (s) => {
    const index = shelf(s, { a: 'card refund', b: 'card' });
    const hits = index.search('card', 2, { docs: 1_000, length: 1e11, counts: { card: 2 } });
    expect(hits.map(({ id }) => id)).toEqual(['b', 'a']);
  }),
);

it(
  'counts a wanted word once, and those of all alternatives, but none that is excluded',
  story('‘card card’ is no other question than ‘card’.', (s) => {
    const index = shelf(s, { a: 'card refund', b: 'card', c: 'refund', d: 'gift refund' });
    const score = (query: string) => index.search(query, 1)[0]?.score;
    expect(score('card refund')).toBeCloseTo(score('refund "card" card') ?? NaN, 9);
    expect(score('card refund')).toBeCloseTo(score('card OR refund') ?? NaN, 9);
    expect(index.search('card -refund OR gift', 1)).toEqual(index.search('gift', 1));
  }),
);

it(
  'counts texts, their words, and in how many texts a word is',
  story('Ten machines can only agree on what is rare if each can say what it has.', (s) => {
    const index = shelf(s, { a: 'card card refund', b: 'card', c: '…' });
    const { docs, length, counts } = index.stats(['card', 'unicorn', 'constructor']);
    expect([docs, length]).toEqual([3, 4]);
    expect(counts).toEqual({ card: 2, unicorn: 0, constructor: 0 });
    expect(s.create('empty', Index).stats([])).toEqual({ docs: 0, length: 0, counts: {} });
  }),
);

it(
  'takes the numbers that it is given for its own',
  story('What is rare here may be frequent elsewhere. Who asks knows more.', (s) => {
    const index = shelf(s, { a: 'card refund', b: 'card' });
    const own = index.search('refund', 10)[0]?.score ?? NaN;
    for (const refund of [50, 5]) {
      const [hit] = index.search('refund', 10, { docs: 100, length: 400, counts: { refund } });
      const rarity = Math.log(101 / (refund + 0.5));
      expect(hit?.id).toBe('a');
      expect(hit?.score, `the score if ${refund} of 100 texts have the word`).toBeCloseTo(
        (rarity * 2.2) / (1.3 + 0.45),
        9,
      );
    }
    expect(index.search('refund', 10)[0]?.score, 'the score by its own numbers again').toBeCloseTo(own, 9);
  }),
);

it(
  'ranks as a search does that reads every text',
  property(
    {
      why: 'A wrong order looks like a right one. Only numbers show it.',
      seed: 2,
      runs: 200,
      of: fc.record({
        texts: fc.array(text, { minLength: 1, maxLength: 6 }),
        query,
        k: fc.integer({ min: 1, max: 4 }),
      }),
    },
    ({ texts, query, k }, s) => {
      const index = s.create('index', Index);
      const pages = texts.map((words, i) => ({ id: `${i}`, words }));
      for (const { id, words } of pages) index.add(id, words.join(' '));
      const all = searchNaively(pages, query);
      const hits = index.search(write(query), k).map(({ id, score }) => ({ id, score: rounded(score) }));
      // Of texts whose scores differ by a rounding error, either may come first.
      const isRight = hits.every(
        ({ id, score }, i) =>
          score === all[i]?.score && all.some((hit) => hit.id === id && hit.score === score),
      );
      if (!isRight || hits.length !== Math.min(k, all.length)) expect(hits).toEqual(all.slice(0, k));
    },
  ),
);

/** An index for so many texts, five of which have ‘rare’; all have ‘common’. */
const measure = () =>
  growth({
    sizes: [100, 20_000],
    build: (size) => ({ index: new Index(), every: size / 5 }),
    fill: ({ index, every }: { index: Index; every: number }, i) =>
      index.add(`${i}`, i % every === every - 1 ? 'common rare' : 'common'),
    steps: {
      'rare common': ({ index }) => index.search('rare common', 10),
      'common "common rare"': ({ index }) => index.search('common "common rare"', 10),
      add: ({ index }, i) => index.add(`new ${i}`, 'common'),
    },
  });

let measured: ReturnType<typeof measure> | undefined;
/** What each step costs: measured once, by whichever test comes first. */
const costs = (s: Story) => {
  s.say(
    'fill small indexes with 100 texts each, and a large one with 20,000; all have ‘common’, five have ‘rare’',
  );
  s.say('take each step in small and large, in turns, and compare what it costs');
  return (measured ??= measure());
};

it(
  'adding a text costs the same in a large index as in a small one',
  story('A new index for each new text is right, and takes the night.', (s) => {
    expect(costs(s).add).toBe('flat');
  }),
);

it(
  '‘rare common’ costs what ‘rare’ does, in a large index as in a small one',
  story('Half of all texts have ‘card’. Whoever reads that list for each query is slow for all.', (s) => {
    const { 'rare common': words, 'common "common rare"': phrase } = costs(s);
    expect({ words, phrase }).toEqual({ words: 'flat', phrase: 'flat' });
  }),
);
