import type { Trace } from './trace.ts';

const { max } = Math;

const nodeIndices = ({ schedule }: Trace): ReadonlyMap<string, number> =>
  new Map(schedule.nodes.map((node, i) => [node, i]));

/**
 * Returns the vector clock of each event in a trace: for each node, how many of its events this event may
 * depend on, including itself (Mattern, "Virtual Time and Global States of Distributed Systems", 1989; Fidge,
 * 1988). A network event depends on its send event. Time and memory are O(events × nodes).
 */
export const vectorClocks = (trace: Trace): readonly Uint32Array[] => {
  const indices = nodeIndices(trace);
  const latest = trace.schedule.nodes.map(() => new Uint32Array(indices.size));
  const clocks: Uint32Array[] = [];
  for (const event of trace.events) {
    const nodeIndex = event.node === undefined ? undefined : indices.get(event.node);
    const clock =
      nodeIndex === undefined ? new Uint32Array(indices.size) : Uint32Array.from(latest[nodeIndex] ?? []);
    if ('cause' in event) clocks[event.cause]?.forEach((count, i) => (clock[i] = max(clock[i] ?? 0, count)));
    if (nodeIndex !== undefined) {
      clock[nodeIndex] = (clock[nodeIndex] ?? 0) + 1;
      latest[nodeIndex] = clock;
    }
    clocks.push(clock);
  }
  return clocks;
};

/**
 * Returns Lamport's happens-before relation over indices into `trace.events` ("Time, Clocks, and the Ordering
 * of Events in a Distributed System", 1978): program order on each node, and each send before its delivery.
 * If it holds in neither direction, the two events are concurrent.
 */
export const happensBefore = (trace: Trace): ((a: number, b: number) => boolean) => {
  const indices = nodeIndices(trace);
  const clocks = vectorClocks(trace);
  return (a, b) => {
    const node = trace.events[a]?.node;
    const nodeIndex = node === undefined ? undefined : indices.get(node);
    if (nodeIndex === undefined || a === b) return false;
    return (clocks[a]?.[nodeIndex] ?? Infinity) <= (clocks[b]?.[nodeIndex] ?? 0);
  };
};
