import type { TraceEvent } from './trace.ts';

type Write = Extract<TraceEvent, { kind: 'write' }>;

/**
 * What a node would read from its storage after the event at `index`: for each key, the latest write that no
 * crash has undone. With it, a check can find data that was never deleted.
 */
export const storedValues = (events: readonly TraceEvent[], node: string, index: number): Write[] => {
  const writes: Write[] = [];
  for (const event of events.slice(0, index + 1)) {
    if (event.node !== node) continue;
    if (event.kind === 'write') writes.push(event);
    if (event.kind === 'crash') writes.length = Math.max(0, writes.length - event.lost);
  }
  const latest = new Map(writes.map((write) => [write.key, write]));
  return [...latest.values()].filter(({ value }) => value !== undefined);
};
