import { hasRole } from '../../model/kinds.ts';
import { isRouted } from '../../model/traffic.ts';
import { always, onMiss } from '../components/call-state.ts';
import { lacksPayload, read, sameKey, write } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import type { OperationState } from '../workload/operation-state.ts';
import type { Request, ComponentState, CallState } from '../core/state.ts';
import { stored, versioned } from './obligations.ts';

/** Records that a request's component has served it. */
export function grant(request: Request): void {
  const { component, op } = request;
  const granted = component.grants[request.operation.index * 2 + op] as number;
  if (granted === 0) return;
  const bits = usableGrants(request, granted);
  request.served |= bits;
  if (request.write !== undefined && (op === write || !component.isStore)) request.write.reached |= bits;
}

/** A store does not count for a request that is about another key or lacks the payload. */
export function usableGrants(
  { flags, operation }: Pick<Request, 'flags' | 'operation'>,
  bits: number,
): number {
  let usable = (flags & lacksPayload) === 0 ? bits : bits & ~stored;
  if ((flags & sameKey) === 0)
    usable &= operation.traffic.name === undefined ? ~versioned : ~(versioned | stored);
  return usable;
}

/** Fills in what each component grants to each operation, and what a hit of each cache lookup does. */
export function assignGrants({ components, operations }: Simulation): void {
  for (const operation of operations) {
    for (const component of components) {
      component.grants.set(grantsOf(component, operation, operations), operation.index * 2);
    }
    const grantsOfCall = readGrants(operation);
    for (const { calls } of components) {
      for (const call of calls.filter(({ to }) => to.isCache)) {
        let bits = call.to.calls.reduce((all, inner) => all | grantsOfCall(inner), 0);
        for (let i = call.index + 1; calls[i]?.when === onMiss; i += 1)
          bits |= grantsOfCall(calls[i] as CallState);
        call.hitGrants[operation.index] = bits;
      }
    }
  }
}

function grantsOf(
  { id, config: { kind }, isStore }: ComponentState,
  { traffic, obligations }: OperationState,
  operations: readonly OperationState[],
): [forRead: number, forWrite: number] {
  const named = obligations.dependencies
    .filter(({ name }) => name === id || name === `kind:${kind}`)
    .reduce((all, { bit }) => all | bit, 0);
  if (!isStore) return [named, named];
  const isDurable = hasRole(kind, 'store');
  const forWrite = named | (traffic.writes > 0 && (isDurable || traffic.name === undefined) ? stored : 0);
  // Reading from a store does not do the work that a write needs there.
  if (traffic.writes === 1) return [named & obligations.wanted, forWrite];
  const writers = operations.filter(
    (other) => other.traffic.dataset === traffic.dataset && other.traffic.writes > 0,
  );
  const receives = (some: readonly OperationState[], withPayload: boolean): boolean =>
    some.length === 0 ||
    some.some(({ flows }) =>
      flows
        .get(id)
        ?.some((flow) => flow.isWrite && flow.fromWrite && flow.sameKey && (flow.hasPayload || !withPayload)),
    );
  if (!isDurable || !receives(writers, false)) return [named, forWrite];
  const hasPayloads =
    traffic.kb === 0 ||
    receives(
      writers.filter(({ kb }) => kb > 0),
      true,
    );
  return [named | versioned | (hasPayloads ? stored : 0), forWrite];
}

/** Returns a function for what a call certainly grants to a read, if every cache below it misses. */
function readGrants(operation: OperationState): (call: CallState) => number {
  const known = new Map<ComponentState, number>();
  const below = (component: ComponentState): number => {
    const bits =
      known.get(component) ??
      (component.isQueue ? [] : component.calls).reduce(
        (all, call) => all | grantsOfCall(call),
        component.grants[operation.index * 2] as number,
      );
    known.set(component, bits);
    return bits;
  };
  const grantsOfCall = (call: CallState): number => {
    const config = call.from.config.calls[call.index];
    const isMade = [always, read, onMiss].includes(call.when) && call.times >= 1 && call.op !== write;
    if (!isMade || !config || !isRouted(config, operation.traffic)) return 0;
    const flags = (call.fansOut ? 0 : sameKey) | (call.metadataOnly && operation.kb > 0 ? lacksPayload : 0);
    return usableGrants({ flags, operation }, below(call.to));
  };
  return grantsOfCall;
}
