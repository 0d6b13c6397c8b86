import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { Machine, patience } from './machines';
import { searchAll, type Shard } from './search-index';
import { similarIds } from './shelf';

it(
  'keeps the hits of different shards whose ids are almost the same',
  story('Two ids are the same only if every character is. Anything else is no duplicate.', async (s) => {
    const shards = similarIds.map((id, i) => new Machine(s, `shard ${i}`, { [id]: 'card' }).shard);
    const { hits } = await searchAll(shards, 'card', 10, patience(s).late);
    expect(hits.map(({ id }) => id)).toEqual(similarIds.toSorted());
  }),
);

it(
  'merges the hits of shards by their exact scores',
  story('Rounding scores turns the ranking into ties, which one index would not have.', async (s) => {
    const hits = [
      { id: 'a', score: 1.000_000_1 },
      { id: 'b', score: 1.000_000_2 },
    ];
    const shards = hits.map((hit): Shard =>
      s.watch(`shard ${hit.id}`, {
        stats: () => Promise.resolve({ docs: 1, length: 1, counts: { card: 1 } }),
        search: () => Promise.resolve([{ ...hit }]),
      }),
    );
    expect((await searchAll(shards, 'card', 2, patience(s).late)).hits).toEqual(hits.toReversed());
  }),
);

it(
  'uses current statistics when a query is repeated',
  story('Texts change between two searches. Old statistics give other scores than one index.', async (s) => {
    const { index, shard } = new Machine(s, 'shard', { a: 'card' });
    await searchAll([shard], 'card', 10, patience(s).late);
    s.say('the shard gets another text');
    index.add('b', 'gift refund');
    const { hits } = await searchAll([shard], 'card', 10, patience(s).late);
    expect(hits).toEqual(index.search('card', 10));
  }),
);

it(
  'asks a shard again that failed in an earlier search',
  story('A shard is left out of one search. If that is remembered, its texts never come back.', async (s) => {
    for (const round of ['stats', 'search'] as const) {
      const { index, shard } = new Machine(s, 'shard', { a: 'card' });
      const fails = () => Promise.reject(new Error('the shard is down'));
      const flaky: Shard = { stats: shard.stats, search: shard.search, [round]: fails };
      s.say(`its ${round} fails`);
      await searchAll([flaky], 'card', 10, patience(s).late);
      s.say('the shard is back');
      Object.assign(flaky, { [round]: shard[round] });
      const answer = await searchAll([flaky], 'card', 10, patience(s).late);
      expect(answer).toEqual({ hits: index.search('card', 10), partial: false });
    }
  }),
);
