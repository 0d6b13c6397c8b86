import type { ComponentFault } from '../../model/design.ts';
import { changesTraffic, targetsOf } from '../../model/fault-targets.ts';
import { enqueueBurst } from '../components/message-queue.ts';
import type { Clients } from '../workload/clients.ts';
import { ComponentFaults, type FaultContext } from './component-faults.ts';
import { chooseVictims } from './victims.ts';

/** Schedules the start and the end of each fault. `from` is the start of the measurement window. */
export function scheduleFaults(context: FaultContext, faults: readonly ComponentFault[], from: number): void {
  const { design, sim, sources } = context;
  const broken = sim.components.map((component) => new ComponentFaults(context, component));
  const outages = faults.filter(({ does }) => does === 'die' || does === 'vanish');
  for (const component of sim.components) {
    if (outages.filter((fault) => targetsOf(design, fault).includes(component.id)).length > 1)
      component.missed = new Map();
  }
  const changes = sources.map(() => new Set<ComponentFault>());

  /** Each returns the function that ends the fault. */
  const breakComponents = (fault: ComponentFault): (() => void) => {
    const ends = chooseVictims(design, sim, fault).map(({ component, instances }) =>
      broken[component.index]?.start(fault, instances),
    );
    return () => ends.forEach((end) => end?.());
  };
  const changeTraffic = (fault: ComponentFault): (() => void) => {
    const targets = sim.components.filter(({ id }) => targetsOf(design, fault).includes(id));
    const bursts = targets.filter(({ isQueue }) => isQueue && fault.does === 'surge');
    for (const queue of bursts) enqueueBurst(sim, queue, fault.times);
    // Aimed at any other component, it changes the operations that reach that component.
    const affected = sources.filter(
      ({ operation: { traffic, flows } }) =>
        (fault.operation ?? traffic.name) === traffic.name &&
        targets.some((target) => !bursts.includes(target) && flows.has(target.id)),
    );
    const update = (change: (active: Set<ComponentFault>) => void): void => {
      for (const source of affected) {
        const active = changes[source.operation.index] as Set<ComponentFault>;
        change(active);
        applyChanges(source, [...active]);
      }
    };
    update((active) => active.add(fault));
    return () => update((active) => active.delete(fault));
  };

  // Copies, because the same object may be listed twice.
  for (const fault of faults.map((one) => ({ ...one }))) {
    sim.actions.at(from + fault.atMs, () => {
      const end = changesTraffic(fault) ? changeTraffic(fault) : breakComponents(fault);
      sim.actions.at(from + fault.atMs + fault.forMs, end);
    });
  }
}

/** Overlapping surges multiply, floods add up, and the hottest key wins. */
function applyChanges(source: Clients, active: readonly ComponentFault[]): void {
  const of = (does: ComponentFault['does']): ComponentFault[] =>
    active.filter((fault) => fault.does === does);
  source.changeTraffic({
    surge: of('surge').reduce((product, { times }) => product * times, 1),
    flood: of('flood').reduce((sum, { times }) => sum + times, 0),
    hotShare: Math.max(0, ...of('hot-key').map(({ share }) => share)),
  });
}
