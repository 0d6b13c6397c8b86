import { expect, it } from 'vitest';
import { fc, outcome, property, settle, story, type Story } from 'lockstep/kit';
import { Index, searchAll, type Shard } from './search-index';
import { Machine, patience } from './machines';
import { write } from './naive';
import { query, text } from './shelf';
import './gathering';

const three = (s: Story, ...slow: ConstructorParameters<typeof Machine>[3][]) => [
  new Machine(s, 'one', { a: 'card', b: 'card refund', c: 'card' }, slow[0]),
  new Machine(s, 'two', { d: 'refund', e: 'refund refund' }, slow[1]),
  new Machine(s, 'three', { f: 'gift card', g: 'refund' }, slow[2]),
];
const shardsOf = (machines: readonly Machine[]): Shard[] => machines.map(({ shard }) => shard);

/** One index with the texts of all these machines. */
const together = (...texts: Readonly<Record<string, string>>[]): Index => {
  const index = new Index();
  for (const [id, text] of texts.flatMap((some) => Object.entries(some))) index.add(id, text);
  return index;
};
const [ONE, TWO, THREE] = [
  { a: 'card', b: 'card refund', c: 'card' },
  { d: 'refund', e: 'refund refund' },
  { f: 'gift card', g: 'refund' },
];

it(
  'answers like one index that has all the texts',
  story(
    '‘refund’ is rare on the first machine and everywhere on the second. Each for itself gets the order wrong.',
    async (s) => {
      const { late } = patience(s);
      const answer = await searchAll(shardsOf(three(s)), 'card OR refund', 4, late);
      expect(answer).toEqual({ hits: together(ONE, TWO, THREE).search('card OR refund', 4), partial: false });
    },
  ),
);

it(
  'adds up the counts of any word',
  story(
    'In a plain object, ‘constructor’ is there already, and to add 1 to it makes no number.',
    async (s) => {
      const parts: Record<string, string>[] = [{ a: 'constructor', b: 'card' }, { c: 'a constructor' }];
      const machines = parts.map((part, i) => new Machine(s, `shard ${i}`, part));
      const { late } = patience(s);
      const { hits } = await searchAll(shardsOf(machines), 'constructor', 10, late);
      expect(hits, 'the hits for ‘constructor’').toEqual(together(...parts).search('constructor', 10));
    },
  ),
);

it(
  'puts texts of different shards that are as good as each other into the order of their ids',
  story(
    'Shards cut their lists by one order. Joined by another, the best k are not those of one index.',
    async (s) => {
      const machines = ['b', '9', 'a', '10', 'B'].map(
        (id, i) => new Machine(s, `shard ${i}`, { [id]: 'card' }),
      );
      const { hits } = await searchAll(shardsOf(machines), 'card', 4, patience(s).late);
      expect(hits.map(({ id }) => id)).toEqual(['10', '9', 'B', 'a']);
    },
  ),
);

it(
  'asks all at once, in two rounds',
  story('Ten machines one after the other take ten times as long.', async (s) => {
    const machines = three(s, ['stats', 'search'], ['stats', 'search'], ['stats', 'search']);
    const { late, ends } = patience(s);
    const answer = searchAll(shardsOf(machines), 'card', 10, late);
    await settle();
    expect(machines.map(({ asked }) => asked)).toEqual([['stats'], ['stats'], ['stats']]);
    expect(ends.length, 'calls of late()').toBe(1);
    s.say('all answer the first round');
    for (const { waiting } of machines) waiting.shift()?.();
    await settle();
    expect(machines.map(({ asked }) => asked.length)).toEqual([2, 2, 2]);
    expect(ends.length, 'calls of late()').toBe(2);
    expect(await outcome(answer)).toEqual({ state: 'pending' });
    s.say('all answer the second round');
    for (const { waiting } of machines) waiting.shift()?.();
    expect(await answer).toEqual({ hits: together(ONE, TWO, THREE).search('card', 10), partial: false });
  }),
);

it(
  'leaves out who has not found anything when it is late, and says so',
  story(
    'One machine in a hundred is always slow. Nobody shall wait for it, and nobody take half for all.',
    async (s) => {
      const machines = three(s, [], ['search']);
      const { late, ends } = patience(s);
      const answer = searchAll(shardsOf(machines), 'refund', 10, late);
      await settle();
      expect(await outcome(answer)).toEqual({ state: 'pending' });
      s.say('the second round is late');
      ends[1]?.();
      const { hits, partial } = await answer;
      const all = together(ONE, TWO, THREE).search('refund', 10);
      expect(partial).toBe(true);
      expect(hits).toEqual(all.filter(({ id }) => id === 'b' || id === 'g'));
      s.say('the slow machine answers after all');
      machines[1]?.waiting.shift()?.();
      await settle();
      expect(hits).toHaveLength(2);
    },
  ),
);

it(
  'goes on without who has not counted when it is late',
  story('A machine that hangs in the first round must not use up the time of the second.', async (s) => {
    for (const answersAfterAll of [false, true]) {
      const machines = three(s, ['search'], ['stats']);
      const { late, ends } = patience(s);
      const answer = searchAll(shardsOf(machines), 'card OR refund', 10, late);
      await settle();
      s.say('the first round is late');
      ends[0]?.();
      await settle();
      if (answersAfterAll) {
        s.say('two answers after all');
        machines[1]?.waiting.shift()?.();
        await settle();
      }
      s.say('one answers the second round');
      machines[0]?.waiting.shift()?.();
      expect(await answer).toEqual({
        hits: together(ONE, THREE).search('card OR refund', 10),
        partial: true,
      });
      expect(machines[1]?.asked).toEqual(['stats']);
    }
  }),
);

for (const round of ['stats', 'search'] as const) {
  it(
    `leaves out a shard whose ${round} fails, and does not wait for it`,
    story(
      'A machine that is down says so at once. That is no reason to have no answer, or to be late.',
      async (s) => {
        const [one, two, third] = three(s) as [Machine, Machine, Machine];
        s.say(`the ${round} of two will fail`);
        const broken = { ...two.shard, [round]: () => Promise.reject(new Error('down')) };
        const { late } = patience(s);
        const answer = await outcome(searchAll([one.shard, broken, third.shard], 'refund', 10, late));
        const all = round === 'stats' ? together(ONE, THREE) : together(ONE, TWO, THREE);
        const hits = all.search('refund', 10).filter(({ id }) => id === 'b' || id === 'g');
        expect(answer).toEqual({ state: 'resolved', value: { hits, partial: true } });
      },
    ),
  );
}

it(
  'finds nothing where there is no shard, and where none answers',
  story('An empty list is an answer. An error, or no end, is none.', async (s) => {
    const { late, ends } = patience(s);
    s.say('ask no shard at all');
    const ofNone = await outcome(searchAll([], 'card', 10, late));
    expect(ofNone).toEqual({ state: 'resolved', value: { hits: [], partial: false } });
    const machines = three(s, ['stats'], ['stats'], ['stats']);
    const answer = searchAll(shardsOf(machines), 'card', 10, late);
    await settle();
    for (let i = 0; i < 2; i++) {
      for (const end of ends) end();
      await settle();
    }
    expect(await outcome(answer)).toEqual({ state: 'resolved', value: { hits: [], partial: true } });
  }),
);

it(
  'answers like one index, however the texts are divided',
  property(
    {
      why: 'On which machine a text lies is chance. It must not decide how good it is.',
      seed: 4,
      runs: 120,
      of: fc.record({
        texts: fc.array(fc.record({ words: text, shard: fc.nat(3) }), { maxLength: 8 }),
        query,
        k: fc.integer({ min: 1, max: 4 }),
      }),
    },
    async ({ texts, query, k }, s) => {
      const [all, parts] = [new Index(), [0, 1, 2, 3].map(() => ({}) as Record<string, string>)];
      for (const [i, { words, shard }] of texts.entries()) {
        all.add(`t${i}`, words.join(' '));
        (parts[shard] as Record<string, string>)[`t${i}`] = words.join(' ');
      }
      const machines = parts.map((part, i) => new Machine(s, `shard ${i}`, part));
      const { late } = patience(s);
      const answer = await searchAll(shardsOf(machines), write(query), k, late);
      const expected = { hits: all.search(write(query), k), partial: false };
      if (JSON.stringify(answer) !== JSON.stringify(expected)) expect(answer).toEqual(expected);
    },
  ),
);
