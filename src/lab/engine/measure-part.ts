import type { PartResult } from '../model/result.ts';
import type { Place } from './part-state.ts';

interface Measured {
  from: number;
  to: number;
  /** By machine: the time that its cores had been at work before. */
  busyBefore: readonly number[];
}

/** What a part says about itself when the measured time is over; its cost is reckoned later. */
export function measurePart(place: Place, { from, to, busyBefore }: Measured): PartResult {
  const { part, meter } = place;
  const ms = to - from;
  const machines = place.limited ? place.machines : [];
  const { cores = 0, slots = 0 } = machines[0]?.model ?? {};
  const busy = machines.map((machine) => share(machine.busy - (busyBefore[machine.index] ?? 0), cores * ms));
  const looked = meter.hits + meter.misses;
  const delays = meter.delays.times();
  return {
    perSecond: share(meter.calls, ms) * 1_000,
    busy: share(
      busy.reduce((sum, one) => sum + one, 0),
      busy.length,
    ),
    busiest: busy.reduce((most, one) => Math.max(most, one), 0),
    ...askedOf(
      machines.map(({ asked }) => asked),
      cores * ms,
    ),
    slots: share(meter.slots.area(to), slots * machines.length * ms),
    queue: share(meter.queue.area(to), ms),
    longestQueue: meter.queue.most,
    waitMs: meter.waits.times(),
    tookMs: meter.took.times(),
    failed: meter.failed,
    wasted: share(meter.wasted, meter.begun),
    ...(part.kind === 'object-store' && { writes: share(meter.writes, meter.calls) }),
    ...(place.caches && { hitRatio: share(meter.hits, looked) }),
    ...(part.kind === 'service' && connectionsOf(place, part.connections)),
    ...(place.replicated && { lagMs: delays }),
    ...(part.kind === 'queue' && { queuedMs: delays }),
    ...(place.threw !== undefined && { threw: place.threw }),
    cost: 0,
  };
}

/** Work that was let in, by all machines and by the one that has most of it. */
function askedOf(asked: readonly number[], most: number): Pick<PartResult, 'asked' | 'askedMost'> {
  return {
    asked: share(
      asked.reduce((sum, one) => sum + one, 0),
      most * asked.length,
    ),
    askedMost: share(
      asked.reduce((top, one) => Math.max(top, one), 0),
      most,
    ),
  };
}

function connectionsOf({ machines }: Place, most: number): Pick<PartResult, 'connections'> {
  const open = machines.reduce((sum, { connected }) => sum + connected, 0);
  return open > 0 ? { connections: open / (machines.length * most) } : {};
}

const share = (some: number, all: number): number => (all > 0 ? Math.max(0, some / all) : 0);
