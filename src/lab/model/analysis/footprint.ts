import type { Design } from '../design.ts';
import { hasRole } from '../kinds.ts';
import { defaultEntryKb } from '../machines.ts';
import type { ComponentResult } from '../result.ts';
import { countCalls, flowsOf, trafficOf } from '../traffic.ts';

const kbPerGb = 1e6;
const secondsPerDay = 86_400;

/**
 * The memory and disk that each component needs at a load factor. They follow from the design and not from a
 * run, which is too short to fill a disk. A store holds one payload per key, plus the writes that it retains.
 */
export function footprintOf(
  design: Pick<Design, 'parts'>,
  load: number,
): Record<string, Pick<ComponentResult, 'memoryGb' | 'storedGb'>> {
  const streams = trafficOf(design).map((stream) => ({ ...stream, flows: flowsOf(design, stream) }));
  const entries = Object.entries(design.parts).map(([id, component]) => {
    const payloads = streams.flatMap(({ flows, ...stream }) => {
      const carried = flows.get(id)?.filter(({ hasPayload }) => hasPayload) ?? [];
      const kb = stream.kb === 0 && component.kind === 'object-store' ? component.kb : stream.kb;
      const written = countCalls(carried, ({ isWrite }) => isWrite) * stream.perSecond * load;
      return carried.length > 0 ? [{ ...stream, kb, written }] : [];
    });
    if (hasRole(component.kind, 'store')) {
      const existing = Math.max(0, ...payloads.map(({ keys, kb }) => keys * kb));
      const retained = payloads.reduce(
        (sum, { written, kb, retentionDays }) => sum + written * kb * retentionDays * secondsPerDay,
        0,
      );
      return [id, existing + retained > 0 ? { storedGb: (existing + retained) / kbPerGb } : {}] as const;
    }
    const isLocal = component.kind === 'service' && component.localTtlMs !== undefined;
    const count = component.kind === 'cache' ? component.entries : isLocal ? component.localEntries : 0;
    const entryKb = Math.max(
      defaultEntryKb,
      ...payloads.filter(({ writes }) => writes < 1).map(({ kb }) => kb),
    );
    return [id, count > 0 ? { memoryGb: (count * entryKb) / kbPerGb } : {}] as const;
  });
  return Object.fromEntries(entries);
}
