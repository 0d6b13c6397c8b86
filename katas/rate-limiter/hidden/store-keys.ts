import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { openServers } from './servers';
import { similarKeys } from './similar-keys';

/** An empty bucket takes 5,000 ms to fill. */
const rule = { limit: 1, perMs: 1_000, burst: 5 };
const day = 86_400_000;

it(
  'leaves no key in the store for more than ten times as long as an empty bucket takes to fill',
  story('The store is shared, and memory that nobody gives back is gone for all.', async (s) => {
    const { take, pass, store } = openServers(s, rule);
    for (const key of ['ann', 'bob', 'cat']) await take('a', key, 5);
    await take('b', 'ann', 2);
    await pass(50_000);
    expect(store.contents()).toEqual({});
  }),
);

it(
  'keeps a key in the store until its bucket is full',
  story('A key that leaves too early comes back with a full bucket.', async (s) => {
    for (const ms of [1_001, 2_500, 4_900]) {
      const { take, pass } = openServers(s, rule);
      await take('a', 'ann', 5);
      await pass(ms);
      expect(await take('b', 'ann', 5)).toMatchObject({ allowed: false, remaining: Math.floor(ms / 1_000) });
    }
  }),
);

it(
  'works with limits of more than one request a millisecond',
  story(
    'A bucket that fills in an eighth of a millisecond is rounded to nothing, and a key cannot live for 0 ms.',
    async (s) => {
      const { take } = openServers(s, { limit: 40, perMs: 1, burst: 5 });
      expect(await take('a', 'ann', 5)).toEqual({ allowed: true, remaining: 0, retryAfterMs: 0 });
      expect(await take('b', 'ann', 2)).toEqual({ allowed: true, remaining: 3, retryAfterMs: 0 });
    },
  ),
);

it(
  'keeps a key for all that is missing from its bucket, however little the last take cost',
  story(
    'Each write replaces the time to live. The last one has to cover the takes before it, too.',
    async (s) => {
      const { take, pass } = openServers(s, { ...rule, burst: 100 });
      await take('a', 'ann', 99);
      await take('a', 'ann');
      await pass(99_000);
      expect(await take('b', 'ann', 100)).toMatchObject({ allowed: false, remaining: 99 });
    },
  ),
);

it(
  'lets a key expire whose last write noted that the clock was set back',
  story('Each write replaces the time to live. One without it leaves the key there for ever.', async (s) => {
    const { take, pass, setBack, store } = openServers(s, rule);
    await take('a', 'ann', 5);
    setBack(1_000);
    await take('b', 'ann');
    await pass(50_000);
    expect(store.contents(), 'what the store has').toEqual({});
  }),
);

it(
  'has a bucket for each key, however similar two keys are',
  story('Two customers whose keys become one in the store use up each other’s tokens.', async (s) => {
    const { take } = openServers(s, rule, { isQuiet: true });
    for (const key of similarKeys) expect(await take('a', key, 5)).toMatchObject({ allowed: true });
    for (const key of similarKeys) expect(await take('b', key)).toMatchObject({ allowed: false });
  }),
);

it(
  'keeps a key in the store for a bucket that takes a year to fill',
  story('A cap on the TTL turns a yearly quota into a daily one.', async (s) => {
    const { take, pass } = openServers(s, { limit: 1, perMs: 365 * day, burst: 1 });
    await take('a', 'ann');
    await pass(364 * day);
    expect(await take('b', 'ann')).toMatchObject({ allowed: false });
  }),
);

it(
  'lets the key of a bucket that fills in 50 ms expire within 500 ms',
  story('A TTL that is rounded up to a second keeps twenty times as many keys as are needed.', async (s) => {
    const { take, pass, store } = openServers(s, { ...rule, perMs: 10 });
    await take('a', 'ann', 5);
    await pass(500);
    expect(store.contents(), 'what the store has').toEqual({});
  }),
);
