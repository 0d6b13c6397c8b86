import type { Component } from './components.ts';
import type { Design, ComponentFault } from './design.ts';
import { machineCount } from './kinds.ts';
import { zoneNames } from './setting-values.ts';

/** Whether a fault changes what clients send, as opposed to breaking a component. */
export const changesTraffic = ({ does }: Pick<ComponentFault, 'does'>): boolean =>
  does === 'surge' || does === 'hot-key' || does === 'flood';

/** The IDs of the components that a fault can act on. */
export const targetsOf = ({ parts }: Pick<Design, 'parts'>, fault: ComponentFault): string[] =>
  Object.entries(parts)
    .filter(([id, component]) => (fault.part ?? id) === id && accepts(component, fault))
    .map(([id]) => id);

function accepts(component: Component, fault: ComponentFault): boolean {
  const { does, part, kind, role, zone } = fault;
  if (kind !== undefined && kind !== component.kind) return false;
  if (changesTraffic(fault)) return (part ?? kind) !== undefined || component.kind === 'clients';
  const isReplicated = component.kind === 'database' && component.replicas > 0;
  if ((does === 'lag' || role === 'replica') && !isReplicated) return false;
  if (role === 'primary' && component.kind !== 'database') return false;
  if (does === 'lose-responses' && component.kind === 'clients') return false;
  if (zone === undefined) return true;
  if (!('zones' in component)) return false;
  return zone === 'primary' || zoneNames.indexOf(zone) < Math.min(component.zones, machineCount(component));
}
