export type Strategy = 'aside' | 'aside-set' | 'through' | 'behind' | 'ahead';
export type ScenarioName = 'write' | 'race' | 'crash';

/** One of the two users, or the cache itself. */
export type Actor = 'one' | 'other' | 'cache';

/**
 * One step of a scenario. `get` reads the cache, `load` reads the database after a miss, and `put` caches the
 * loaded value. `report` reads the database directly, and `write` writes to it. `set` and `invalidate` change
 * the cache. `flush` writes from the cache to the database, and `refresh` reloads the cache. `ack`
 * acknowledges a write.
 */
export type Action =
  | {
      actor: Actor;
      kind: 'get' | 'load' | 'put' | 'report' | 'invalidate' | 'flush' | 'refresh' | 'ack' | 'crash';
    }
  | { actor: Actor; kind: 'write' | 'set'; value: number };

/** The two users, whether the price is cached initially, and the steps. */
interface Scenario {
  users: readonly [one: string, other: string];
  isCached: boolean;
  actions: readonly Action[];
}

const clerk = 'clerk';
const get = (actor: Actor = 'other'): Action => ({ actor, kind: 'get' });
const load = (actor: Actor = 'other'): Action => ({ actor, kind: 'load' });
const put = (actor: Actor = 'other'): Action => ({ actor, kind: 'put' });
const write = (value = 12, actor: Actor = 'one'): Action => ({ actor, kind: 'write', value });
const set = (value = 12, actor: Actor = 'one'): Action => ({ actor, kind: 'set', value });
const invalidate: Action = { actor: 'one', kind: 'invalidate' };
const ack = (actor: Actor = 'one'): Action => ({ actor, kind: 'ack' });
const flush: Action = { actor: 'cache', kind: 'flush' };
const refresh: Action = { actor: 'cache', kind: 'refresh' };
const report: Action = { actor: 'other', kind: 'report' };
const crash = (actor: Actor): Action => ({ actor, kind: 'crash' });

const withWarmCache = (...actions: Action[]): Scenario => ({
  users: [clerk, 'reader'],
  isCached: true,
  actions,
});
const withColdCache = (...actions: Action[]): Scenario => ({
  users: [clerk, 'reader'],
  isCached: false,
  actions,
});
const twoClerks = (...actions: Action[]): Scenario => ({
  users: [clerk, 'colleague'],
  isCached: true,
  actions,
});

/**
 * For each strategy: a single write, the worst interleaving of two operations, and a crash at the worst
 * moment.
 */
export const scenarios: Readonly<Record<Strategy, Readonly<Record<ScenarioName, Scenario>>>> = {
  aside: {
    write: withWarmCache(write(), get(), invalidate, ack(), get(), load(), put()),
    race: withColdCache(get(), load(), write(), invalidate, ack(), put(), get()),
    crash: withWarmCache(write(), crash('one'), get()),
  },
  'aside-set': {
    write: withWarmCache(write(), get(), set(), ack(), get()),
    race: twoClerks(
      write(12, 'one'),
      write(14, 'other'),
      set(14, 'other'),
      ack('other'),
      set(12, 'one'),
      ack(),
      get(),
    ),
    crash: withWarmCache(write(), crash('one'), get()),
  },
  through: {
    write: withWarmCache(set(), flush, ack(), get()),
    race: twoClerks(set(12, 'one'), flush, ack(), set(14, 'other'), flush, ack('other'), get()),
    crash: withWarmCache(set(), flush, ack(), crash('cache'), get(), load(), put()),
  },
  behind: {
    write: withWarmCache(set(), ack(), get(), report, flush, report),
    race: twoClerks(set(12, 'one'), ack(), set(14, 'other'), ack('other'), report, flush, report),
    crash: withWarmCache(set(), ack(), crash('cache'), get(), load(), put()),
  },
  ahead: {
    write: withWarmCache(write(), ack(), get(), refresh, get()),
    race: withWarmCache(load('cache'), write(), ack(), put('cache'), get()),
    crash: withWarmCache(write(), ack(), crash('cache'), get(), load(), put()),
  },
};
