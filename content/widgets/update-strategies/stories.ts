export type Strategy = 'aside' | 'aside-set' | 'through' | 'behind' | 'ahead';
export type Story = 'write' | 'race' | 'crash';

/** One of the two users, or the cache itself. */
export type Who = 'one' | 'other' | 'cache';

/**
 * One step of a scenario. `get` reads the cache, `load` reads the database after a miss, and `put` caches the
 * loaded value. `report` reads the database directly, and `write` writes to it. `set` and `invalidate` change
 * the cache. `flush` writes from the cache to the database, and `refresh` reloads the cache. `ack`
 * acknowledges a write.
 */
export type Act =
  | { who: Who; does: 'look' | 'load' | 'put' | 'report' | 'drop' | 'pass' | 'renew' | 'told' | 'crash' }
  | { who: Who; does: 'write' | 'set'; value: number };

/** The two users, whether the price is cached initially, and the steps. */
export interface Plot {
  people: readonly [one: string, other: string];
  isCached: boolean;
  acts: readonly Act[];
}

const clerk = 'clerk';
const look = (who: Who = 'other'): Act => ({ who, does: 'look' });
const load = (who: Who = 'other'): Act => ({ who, does: 'load' });
const put = (who: Who = 'other'): Act => ({ who, does: 'put' });
const write = (value = 12, who: Who = 'one'): Act => ({ who, does: 'write', value });
const set = (value = 12, who: Who = 'one'): Act => ({ who, does: 'set', value });
const drop: Act = { who: 'one', does: 'drop' };
const told = (who: Who = 'one'): Act => ({ who, does: 'told' });
const pass: Act = { who: 'cache', does: 'pass' };
const renew: Act = { who: 'cache', does: 'renew' };
const report: Act = { who: 'other', does: 'report' };
const crash = (who: Who): Act => ({ who, does: 'crash' });

const reading = (...acts: Act[]): Plot => ({ people: [clerk, 'reader'], isCached: true, acts });
const missing = (...acts: Act[]): Plot => ({ people: [clerk, 'reader'], isCached: false, acts });
const twoClerks = (...acts: Act[]): Plot => ({ people: [clerk, 'colleague'], isCached: true, acts });

/**
 * For each strategy: a single write, the worst interleaving of two operations, and a crash at the worst
 * moment.
 */
export const plots: Readonly<Record<Strategy, Readonly<Record<Story, Plot>>>> = {
  aside: {
    write: reading(write(), look(), drop, told(), look(), load(), put()),
    race: missing(look(), load(), write(), drop, told(), put(), look()),
    crash: reading(write(), crash('one'), look()),
  },
  'aside-set': {
    write: reading(write(), look(), set(), told(), look()),
    race: twoClerks(
      write(12, 'one'),
      write(14, 'other'),
      set(14, 'other'),
      told('other'),
      set(12, 'one'),
      told(),
      look(),
    ),
    crash: reading(write(), crash('one'), look()),
  },
  through: {
    write: reading(set(), pass, told(), look()),
    race: twoClerks(set(12, 'one'), pass, told(), set(14, 'other'), pass, told('other'), look()),
    crash: reading(set(), pass, told(), crash('cache'), look(), load(), put()),
  },
  behind: {
    write: reading(set(), told(), look(), report, pass, report),
    race: twoClerks(set(12, 'one'), told(), set(14, 'other'), told('other'), report, pass, report),
    crash: reading(set(), told(), crash('cache'), look(), load(), put()),
  },
  ahead: {
    write: reading(write(), told(), look(), renew, look()),
    race: reading(load('cache'), write(), told(), put('cache'), look()),
    crash: reading(write(), told(), crash('cache'), look(), load(), put()),
  },
};
