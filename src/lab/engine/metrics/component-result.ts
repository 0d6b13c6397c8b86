import type { ComponentResult } from '../../model/result.ts';
import type { ComponentState } from '../components/component-state.ts';

interface MeasurementWindow {
  from: number;
  to: number;
  /** Per instance: the core time used before the window. */
  busyMsAtStart: readonly number[];
}

/** A component's metrics over the measurement window. Its cost is filled in later. */
export function componentResult(
  component: ComponentState,
  { from, to, busyMsAtStart }: MeasurementWindow,
): ComponentResult {
  const { config, metrics } = component;
  const ms = to - from;
  const instances = component.hasCores ? component.instances : [];
  const { cores = 0, slots = 0 } = instances[0]?.spec ?? {};
  const utilisation = instances.map((instance) =>
    ratio(instance.busyMs - (busyMsAtStart[instance.index] ?? 0), cores * ms),
  );
  const lookups = metrics.hits + metrics.misses;
  const delays = metrics.delays.summary();
  return {
    perSecond: ratio(metrics.calls, ms) * 1_000,
    busy: ratio(
      utilisation.reduce((sum, value) => sum + value, 0),
      utilisation.length,
    ),
    busiest: utilisation.reduce((max, value) => Math.max(max, value), 0),
    ...offeredLoad(
      instances.map(({ admittedMs }) => admittedMs),
      cores * ms,
    ),
    slots: ratio(metrics.slots.area(to), slots * instances.length * ms),
    queue: ratio(metrics.backlog.area(to), ms),
    longestQueue: metrics.backlog.max,
    waitMs: metrics.waitTimes.summary(),
    tookMs: metrics.responseTimes.summary(),
    failed: metrics.failed,
    wasted: ratio(metrics.wastedMs, metrics.startedMs),
    ...(config.kind === 'object-store' && { writes: ratio(metrics.writes, metrics.calls) }),
    ...(component.isCache && { hitRatio: ratio(metrics.hits, lookups) }),
    ...(config.kind === 'service' && connectionUsage(component, config.connections)),
    ...(component.replicated && { lagMs: delays }),
    ...(config.kind === 'queue' && { queuedMs: delays }),
    ...(component.threw !== undefined && { threw: component.threw }),
    cost: 0,
  };
}

/** Admitted work relative to capacity, overall and for the most loaded instance. */
function offeredLoad(
  admittedMs: readonly number[],
  max: number,
): Pick<ComponentResult, 'asked' | 'askedMost'> {
  return {
    asked: ratio(
      admittedMs.reduce((sum, value) => sum + value, 0),
      max * admittedMs.length,
    ),
    askedMost: ratio(
      admittedMs.reduce((max, value) => Math.max(max, value), 0),
      max,
    ),
  };
}

function connectionUsage({ instances }: ComponentState, max: number): Pick<ComponentResult, 'connections'> {
  const open = instances.reduce((sum, { connections: connected }) => sum + connected, 0);
  return open > 0 ? { connections: open / (instances.length * max) } : {};
}

const ratio = (amount: number, total: number): number => (total > 0 ? Math.max(0, amount / total) : 0);
