import type { Call } from './call.ts';
import type { Design } from './design.ts';
import type { DesignOperation } from './operation.ts';

/** One stream of requests: a named operation, or everything that clients without named operations send. */
export interface Traffic extends Omit<DesignOperation, 'type'> {
  name: string | undefined;
  /** The ID of the component that sends it. */
  clients: string;
  /** The share of its requests that write. */
  writes: number;
  keys: number;
  skew: number;
  /** Each dataset has its own range of keys, which starts here. */
  firstKey: number;
}

const unnamed = {
  ...{ name: undefined, dataset: '', kb: 0, retentionDays: 30, ownReads: 0, ownReadMs: 1, cacheable: true },
  ...{ work: {}, obligation: 'stored' as const, needs: [], eventually: [], wants: [], objective: {} },
};

/** All streams of a design. Unnamed ones share the key distribution of the clients with the most keys. */
export function trafficOf({ parts }: Pick<Design, 'parts'>): Traffic[] {
  const sources = Object.entries(parts).flatMap(([id, component]) =>
    component.kind === 'clients'
      ? [{ ...component, id, named: Object.entries(component.operations ?? {}) }]
      : [],
  );
  const [widest] = sources.filter(({ named }) => named.length === 0).sort((a, b) => b.keys - a.keys);
  const streams = sources.flatMap(({ id: clients, named, ...source }): Omit<Traffic, 'firstKey'>[] => {
    if (named.length === 0) {
      const { keys, skew } = widest ?? source;
      return [{ ...unnamed, clients, keys, skew, perSecond: source.perSecond, writes: source.writes }];
    }
    return named.map(([name, { type, keys = source.keys, skew = source.skew, ...operation }]) => ({
      ...operation,
      ...{ name, clients, keys, skew, writes: Number(type === 'write') },
    }));
  });
  const sizes = new Map<string, number>();
  for (const { dataset, keys } of streams) sizes.set(dataset, Math.max(keys, sizes.get(dataset) ?? 0));
  const firstKeys = new Map<string, number>();
  let next = 0;
  for (const [dataset, size] of sizes) {
    firstKeys.set(dataset, next);
    next += size;
  }
  return streams.map((stream) => ({ ...stream, firstKey: firstKeys.get(stream.dataset) ?? 0 }));
}

/** The number of keys in all datasets. */
export const keyCount = (streams: readonly Traffic[]): number =>
  Math.max(...streams.map(({ firstKey, keys }) => firstKey + keys));

/** Calls of one sort that reach a component. */
export interface Flow {
  /** The mean number per request of the stream, if every cache lookup misses. */
  calls: number;
  isWrite: boolean;
  /** Whether the client sent a write. A call can turn a read into a write, and the reverse. */
  fromWrite: boolean;
  hasPayload: boolean;
  /** False below a fan-out, whose calls go to other keys. */
  sameKey: boolean;
}

/** Stands for a path that requests take only when something fails. */
const rarely = 1e-9;

/** The flows of a stream, by the ID of each component that it reaches. Linear in the size of the design. */
export function flowsOf({ parts }: Pick<Design, 'parts'>, stream: Traffic): Map<string, Flow[]> {
  const flows = new Map<string, Flow[]>();
  const add = (id: string, flow: Flow): void => {
    if (flow.calls === 0) return;
    const list = flows.get(id) ?? [];
    const same = list.find((other) => sortOf(other) === sortOf(flow));
    if (same) same.calls += flow.calls;
    else flows.set(id, [...list, flow]);
  };
  for (const isWrite of [false, true]) {
    const calls = isWrite ? stream.writes : 1 - stream.writes;
    add(stream.clients, { calls, isWrite, fromWrite: isWrite, hasPayload: true, sameKey: true });
  }
  for (const id of callersFirst(parts, stream.clients)) {
    const component = parts[id];
    const calls = component?.calls ?? [];
    for (const flow of flows.get(id) ?? []) {
      const missed =
        component?.kind === 'cdn' && !flow.isWrite ? Math.max(rarely, 1 - component.hitRatio) : 1;
      calls.forEach((call, index) => {
        if (!isRouted(call, stream)) return;
        const isWrite = sendsWrite(call, flow);
        const callee = parts[call.to];
        const shards = callee?.kind === 'database' && callee.scatter && !isWrite ? callee.shards : 1;
        add(call.to, {
          calls: flow.calls * missed * shareMade(call, calls[index - 1], flow) * call.times * shards,
          isWrite,
          fromWrite: flow.fromWrite,
          hasPayload: flow.hasPayload && !call.metadataOnly,
          sameKey: flow.sameKey && call.times <= 1,
        });
      });
    }
  }
  return flows;
}

/** The calls per request of the flows that match. */
export const countCalls = (
  flows: readonly Flow[] = [],
  matches: (flow: Flow) => boolean = () => true,
): number => flows.reduce((sum, flow) => sum + (matches(flow) ? flow.calls : 0), 0);

/** Whether a stream's requests make a call, as far as its `only` decides. */
export const isRouted = ({ only }: Call, { name = '' }: Traffic): boolean => only?.includes(name) ?? true;

const sortOf = ({ isWrite, fromWrite, hasPayload, sameKey }: Flow): string =>
  [isWrite, fromWrite, hasPayload, sameKey].join();

const sendsWrite = ({ as }: Call, { isWrite }: Flow): boolean =>
  as === undefined ? isWrite : as === 'write';

function shareMade({ when }: Call, previous: Call | undefined, flow: Flow): number {
  if (when === 'always') return 1;
  if (when === 'fallback') return rarely;
  if (when === 'miss') return Number(previous !== undefined && !sendsWrite(previous, flow));
  return Number(flow.isWrite === (when === 'write'));
}

/** The components that `start` reaches, including itself, each before all that it calls. */
export function callersFirst(parts: Design['parts'], start: string): string[] {
  const seen = new Set<string>();
  const order: string[] = [];
  const visit = (id: string): void => {
    if (seen.has(id)) return;
    seen.add(id);
    for (const { to } of parts[id]?.calls ?? []) visit(to);
    order.push(id);
  };
  visit(start);
  return order.reverse();
}
