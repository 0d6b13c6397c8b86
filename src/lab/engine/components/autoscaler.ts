import type { Simulation } from '../core/simulation.ts';
import { updateMembership } from './component-state.ts';
import type { ComponentState, Instance } from '../core/state.ts';

/** Utilisation is evaluated once per second, or less often in a run of more than this many seconds. */
const maxEvaluations = 2_000;

/** No instance is added while utilisation is within this factor of its target, as in Kubernetes. */
const tolerance = 1.1;

/**
 * Target tracking for a service with `maxInstances`. An added instance is paid for immediately and takes requests
 * after `startupMs`. Instances are removed when they have been surplus for that long.
 */
export function startAutoscaling(
  { actions, events }: Simulation,
  component: ComponentState,
  { from, to }: { from: number; to: number },
): void {
  const { config, instances, metrics } = component;
  if (config.kind !== 'service' || config.maxInstances === undefined) return;
  const starting = new Set<Instance>();
  const periodMs = Math.max(1_000, (to - from) / maxEvaluations);
  let last = { at: 0, busyMs: 0 };
  /** Since when instances have been surplus, and the most that were needed since. */
  let surplus = { since: from, needed: 0 };

  /** The instances that would have been at the target utilisation since the last call, and those that are down. */
  const measureNeed = (): { working: number; down: number } => {
    const busyMs = instances.reduce((sum, instance) => sum + instance.busyMs, 0);
    const busyCores = events.now > last.at ? (busyMs - last.busyMs) / (events.now - last.at) : 0;
    last = { at: events.now, busyMs };
    const working = busyCores / config.cores / config.targetUtilisation;
    return { working, down: component.running.length - component.healthy.length };
  };
  const publish = (): void => {
    updateMembership(component);
    metrics.paid.set(component.running.length + starting.size, events.now);
  };
  const shrinkTo = (count: number): void => {
    for (const instance of component.running.slice(Math.max(config.instances, count)))
      instance.running = false;
    publish();
  };
  const log = (): void =>
    void component.log.push({ at: events.now, event: { scaledTo: component.running.length } });
  const launch = (count: number): void => {
    const added = instances
      .filter((one) => !one.running && one.available && !starting.has(one))
      .slice(0, count);
    if (added.length === 0) return;
    for (const instance of added) starting.add(instance);
    publish();
    actions.at(events.now + config.startupMs, () => {
      for (const instance of added) instance.running = starting.delete(instance);
      publish();
      log();
    });
  };
  const evaluate = (): void => {
    const { working, down } = measureNeed();
    const needed = Math.max(config.instances, Math.ceil(working)) + down;
    const current = component.running.length + starting.size;
    const isShort = working > (current - down) * tolerance || current - down < config.instances;
    // Utilisation cannot exceed 100 %, so a high target must still react to saturation.
    const isSaturated = working * config.targetUtilisation > 0.98 * (current - down);
    if (isShort || isSaturated) launch(Math.max(1, needed - current));
    if (needed >= current || starting.size > 0) surplus = { since: events.now, needed: 0 };
    else {
      surplus.needed = Math.max(surplus.needed, needed);
      if (events.now - surplus.since >= config.startupMs) {
        shrinkTo(surplus.needed);
        log();
        surplus = { since: events.now, needed: 0 };
      }
    }
    if (events.now + periodMs < to) actions.at(events.now + periodMs, evaluate);
  };

  // The warm-up starts with every instance, to find the number that the initial load needs.
  actions.at(from / 2, () => shrinkTo(Math.ceil(measureNeed().working)));
  actions.at(from + periodMs, evaluate);
}
