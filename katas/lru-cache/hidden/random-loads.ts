import { it } from 'vitest';
import { fc, outcome, property } from 'lockstep/kit';
import { create, pending, refreshing, resolved } from './database';
import { agree } from './random-steps';
import { SlowCache } from './slow-cache';

/** The slow cache with a list of the queries that its database was asked and has not answered. */
class SlowLoads extends SlowCache {
  queried = 0;
  /** `stored` is false once a write has invalidated the query. */
  queries: { key: string; stored: boolean }[] = [];

  override delete(key: string): boolean {
    for (const query of this.queries) if (query.key === key) query.stored = false;
    return super.delete(key);
  }

  override clear() {
    for (const query of this.queries) query.stored = false;
    super.clear();
  }

  /** The value of a hit; a miss, or a hit that is due, leaves a query behind. */
  getOrLoad(key: string): number | undefined {
    const found = this.find(key);
    this.get(key);
    const isLoading = this.queries.some((query) => query.key === key && query.stored);
    if (!isLoading && (!found || found.written + 80 <= this.time)) {
      this.queried++;
      this.queries.push({ key, stored: true });
    }
    return found?.value;
  }

  /** The oldest query for `key` ends, with a value or without. */
  end(key: string, value?: number) {
    const query = this.queries.find((open) => open.key === key);
    this.queries = this.queries.filter((open) => open !== query);
    if (query?.stored && value !== undefined) this.set(key, value);
  }
}

type World = ReturnType<typeof create>;

/** Applies an event to the cache and the model. A call returns its actual and its expected result. */
const events = {
  getOrLoad: async ({ cache, db }: World, slow: SlowLoads, key: string) => {
    const hit = slow.getOrLoad(key);
    return [await outcome(cache.getOrLoad(key, db.load)), hit === undefined ? pending : resolved(hit)];
  },
  respond: async ({ db }: World, slow: SlowLoads, key: string, value: number) => {
    await db.respond(key, value);
    slow.end(key, value);
  },
  fail: async ({ db }: World, slow: SlowLoads, key: string) => {
    await db.fail(key, 'down');
    slow.end(key);
  },
  set: ({ cache }: World, slow: SlowLoads, key: string, value: number) => {
    cache.set(key, value);
    slow.set(key, value);
  },
  delete: ({ cache }: World, slow: SlowLoads, key: string) => {
    const received = cache.delete(key);
    const hadEntry = slow.delete(key);
    // The result for a key that is only being loaded is an edge rule, which has its own test.
    return hadEntry ? [received, true] : [];
  },
  clear: ({ cache }: World, slow: SlowLoads) => {
    cache.clear();
    slow.clear();
  },
  wait: ({ clock }: World, slow: SlowLoads, key: string) => {
    const ms = key === 'a' ? 20 : 80;
    clock.advance(ms);
    slow.time += ms;
  },
};

const weights = { getOrLoad: 6, respond: 4, fail: 2, set: 3, delete: 2, clear: 1, wait: 4 };
const weighted = Object.entries(weights).flatMap(
  ([event, times]) => new Array(times).fill(event) as (keyof typeof weights)[],
);

/** Without `expiry` the clock does not advance, so nothing expires or is refreshed. */
const matchesLoadModel = (why: string, expiry?: typeof refreshing) =>
  property(
    {
      why,
      seed: 2028,
      runs: 60,
      of: fc.tuple(
        fc.integer({ min: 1, max: 2 }),
        fc.array(
          fc.tuple(
            fc.constantFrom(...weighted.filter((event) => expiry || event !== 'wait')),
            fc.constantFrom('a', 'b'),
          ),
          {
            maxLength: 30,
            size: 'max',
          },
        ),
      ),
    },
    async ([capacity, steps], s) => {
      const world = create(s, { ...expiry, capacity });
      const slow = new SlowLoads(capacity, expiry?.ttlMs);
      for (const [place, [event, key]] of steps.entries()) {
        const [received, expected] = (await events[event](world, slow, key, place % 3)) ?? [];
        slow.sweep();
        const { queried, cache } = world;
        agree(
          {
            result: received,
            queries: queried.length,
            entries: [...cache.keys()].map((held) => [held, cache.peek(held)]),
          },
          {
            result: expected,
            queries: slow.queried,
            entries: slow.entries.map((entry) => [entry.key, entry.value]),
          },
        );
      }
    },
  );

it(
  'matches a simple model over random loads, failures and writes',
  matchesLoadModel(
    'Loads and writes of one key can overlap in many ways. None may leave a stale value behind.',
  ),
);

it(
  'matches a simple model over random loads, refreshes, failures, writes and waits',
  { tags: ['edge'] },
  matchesLoadModel(
    'Refreshes and expiry add more ways for loads to overlap. None may leave a stale value behind.',
    refreshing,
  ),
);
