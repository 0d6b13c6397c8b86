import type { Design } from './design.ts';
import { machineCount } from './kinds.ts';
import type { Result } from './result.ts';
import { inPercent, inTime, nameOf } from './words.ts';

type Measures = 'seconds' | 'latencyMs' | 'errors' | 'parts' | 'moments';

/** One sentence for each way in which a run violates the objective. */
export function missesOf(
  { objective, parts }: Design,
  { seconds, latencyMs, errors, parts: results, moments }: Pick<Result, Measures>,
): string[] {
  const misses: string[] = [];
  if (latencyMs.p99 > objective.p99Ms)
    misses.push(`One request in a hundred takes ${inTime(latencyMs.p99)} or more.`);
  if (errors > objective.errors) misses.push(`${inPercent(errors)} of the requests fail.`);
  for (const [id, { asked, askedMost, perSecond, queuedMs, threw }] of Object.entries(results)) {
    const name = nameOf({ parts }, id);
    if (threw !== undefined) misses.push(`${name}: your code threw ${threw.replace(/\.?$/, '.')}`);
    const part = parts[id];
    const calls = part ? (perSecond * seconds) / machineCount(part) : 0; // few calls spread unevenly
    if (asked > 1) misses.push(`${name} gets ${inPercent(asked)} of the work that it can do.`);
    else if (askedMost > 1 + 5 / Math.sqrt(Math.max(1, calls))) {
      misses.push(`One machine of ${name} gets ${inPercent(askedMost)} of the work that it can do.`);
    } else if (queuedMs && leftOver(id, perSecond * seconds, moments) > 0.02) {
      misses.push(`${name} falls behind: more messages come than are done.`);
    } else if (queuedMs && queuedMs.p99 > objective.queuedMs) {
      misses.push(`One message in a hundred spends ${inTime(queuedMs.p99)} or more in ${name}.`);
    }
  }
  return misses;
}

/**
 * The growth of a queue's backlog in the second half of a run, as a share of the messages that arrived in that
 * half. Delay alone is not enough: a run can end long before any message has waited too long.
 */
function leftOver(id: string, messages: number, moments: Result['moments']): number {
  const queued = (index: number): number => moments[index]?.queue[id] ?? 0;
  const grown = queued(moments.length - 1) - queued(Math.floor(moments.length / 2));
  return grown > 4 * Math.sqrt(messages) ? grown / (messages / 2) : 0; // ignores random fluctuation
}
