import type { Incident } from '../../model/design.ts';
import type { ComponentKind } from '../../model/components.ts';
import type { Sheet } from '../sheet-link.ts';

type RawComponents = Sheet['parts'];

/** What may go wrong once a part is gone: nothing that concerns it. */
export const incidentsWithout = (incidents: readonly Incident[], component: string): Incident[] =>
  incidents
    .map((incident) => ({ ...incident, faults: incident.faults.filter((fault) => fault.part !== component) }))
    .filter(({ faults }) => faults.length > 0);

/** A call as it is written down: what is not there is as usual. */
export type RawCall = Record<string, unknown> & { to: string };

export const callsOf = (component: RawComponents[string] | undefined): RawCall[] =>
  (component?.calls ?? []) as RawCall[];

/** These pass on what they get, to one other part. */
const passing = new Set<unknown>(['balancer', 'limiter', 'breaker'] satisfies ComponentKind[]);

/** Adds a part that `after` asks from now on, and returns its id with the parts. What passes requests on comes in between, or in front. */
export function addComponent(
  parts: RawComponents,
  kind: ComponentKind,
  after: string,
): { id: string; parts: RawComponents } {
  const id = unusedId(parts, kind);
  const caller = parts[after];
  if (!caller) return { id, parts: { ...parts, [id]: { kind } } };
  const calls = callsOf(caller);
  const last = calls.at(-1);
  if (kind === 'clients') {
    const to = caller.kind === 'clients' ? (last?.to ?? '') : after;
    return { id, parts: { ...parts, [id]: { kind, calls: [{ to }] } } };
  }
  if (!last && passing.has(kind)) {
    const redirected = mapCalls(parts, (call) => (call.to === after ? { ...call, to: id } : call));
    return { id, parts: { ...redirected, [id]: { kind, calls: [{ to: after }] } } };
  }
  if (last && (passing.has(kind) || passing.has(caller.kind))) {
    const changed = [...calls.slice(0, -1), { ...last, to: id }];
    return {
      id,
      parts: { ...parts, [after]: { ...caller, calls: changed }, [id]: { kind, calls: [{ to: last.to }] } },
    };
  }
  const changed = kind === 'cache' ? insertCacheCall(calls, id) : [...calls, { to: id }];
  return { id, parts: { ...parts, [after]: { ...caller, calls: changed }, [id]: { kind } } };
}

const mapCalls = (parts: RawComponents, change: (call: RawCall) => RawCall): RawComponents =>
  Object.fromEntries(
    Object.entries(parts).map(([id, component]) => [
      id,
      component.calls ? { ...component, calls: callsOf(component).map(change) } : component,
    ]),
  );

function unusedId(parts: RawComponents, kind: string): string {
  let id = kind;
  for (let count = 2; Object.hasOwn(parts, id); count += 1) id = `${kind}-${String(count)}`;
  return id;
}

/** A cache is asked first; the first read after it is made only for what the cache does not have. */
function insertCacheCall(calls: readonly RawCall[], cache: string): RawCall[] {
  const at = calls.findIndex(({ as, when = 'always' }) => as !== 'write' && when === 'always');
  const read = calls[at];
  if (!read) return [...calls, { to: cache }];
  return [...calls.slice(0, at), { to: cache }, { ...read, when: 'miss' }, ...calls.slice(at + 1)];
}

/** Takes a part away, with what only passed requests on to it. Who asked something that passes on asks what is behind it. */
export function removeComponent(parts: RawComponents, id: string): RawComponents {
  const removed = parts[id];
  const downstream = passing.has(removed?.kind) ? callsOf(removed)[0]?.to : undefined;
  let next: RawComponents = {};
  for (const [other, component] of Object.entries(parts)) {
    if (other !== id)
      next[other] = component.calls
        ? { ...component, calls: withoutCallsTo(callsOf(component), id, downstream) }
        : component;
  }
  for (const [other, component] of Object.entries(next)) {
    if (passing.has(component.kind) && callsOf(component).length === 0) next = removeComponent(next, other);
  }
  return next;
}

function withoutCallsTo(calls: readonly RawCall[], id: string, downstream: string | undefined): RawCall[] {
  if (downstream !== undefined)
    return calls.map((call) => (call.to === id ? { ...call, to: downstream } : call));
  return calls.flatMap((call, index) => {
    if (call.to === id) return [];
    const { when, ...rest } = call;
    // What was asked only for want of an entry in the cache is asked always.
    return [when === 'miss' && calls[index - 1]?.to === id ? (rest as RawCall) : call];
  });
}

/** Changes settings of a part; `undefined` means the usual. */
export function updateComponent(
  parts: RawComponents,
  id: string,
  settings: Record<string, unknown>,
): RawComponents {
  const changed = Object.entries({ ...parts[id], ...settings }).filter(([, value]) => value !== undefined);
  return { ...parts, [id]: Object.fromEntries(changed) };
}
