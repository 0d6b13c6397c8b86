import type { Design, ComponentFault } from '../../model/design.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import { zoneNames } from '../../model/setting-values.ts';
import type { ComponentState, Instance } from '../core/state.ts';
import { primaryOf } from '../components/replication.ts';
import type { Simulation } from '../core/simulation.ts';

export interface Victims {
  component: ComponentState;
  instances: Instance[];
}

/** The instances that a fault hits, by component. A role depends on the traffic so far, so ask when it starts. */
export function chooseVictims(design: Design, { components }: Simulation, fault: ComponentFault): Victims[] {
  const { role, zone } = fault;
  const zoneIndex = zone === 'primary' ? primaryZone(components) : zone && zoneNames.indexOf(zone);
  const ids = targetsOf(design, fault);
  return components
    .filter(({ id }) => ids.includes(id))
    .map((component) => {
      const candidates = component.instances.filter(
        (instance) => (zoneIndex ?? instance.zone) === instance.zone && hasRole(component, instance, role),
      );
      if (role === undefined) return { component, instances: candidates.slice(0, fault.instances) };
      // A machine that is already down is no victim for a second fault.
      const working = candidates.filter(({ running, up }) => running && up);
      return { component, instances: hottestFirst(working).slice(0, fault.instances ?? 1) };
    })
    .filter(({ instances }) => instances.length > 0);
}

const hasRole = (component: ComponentState, instance: Instance, role: ComponentFault['role']): boolean =>
  role === undefined ||
  role === 'hottest' ||
  (primaryOf(component, instance) === instance) === (role === 'primary');

const hottestFirst = (instances: readonly Instance[]): Instance[] =>
  instances.toSorted((a, b) => b.received - a.received);

/** The zone of the hottest database primary, or the first zone if there is no database. */
function primaryZone(components: readonly ComponentState[]): number {
  const primaries = components
    .filter(({ config }) => config.kind === 'database')
    .flatMap((component) =>
      component.instances.filter((instance) => hasRole(component, instance, 'primary')),
    );
  return hottestFirst(primaries)[0]?.zone ?? 0;
}
