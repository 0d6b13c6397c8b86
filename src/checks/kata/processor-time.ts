import { readFile } from 'node:fs/promises';
import { measureSlowness } from '../../grading/core/cpu-calibration.ts';

/** What proving a kata may cost, in seconds of processor time: half more than the dearest takes on a quiet machine. */
const usualBudgetS = 150;

/** The budget on this computer: a processor that takes twice as long for the same work gets twice the seconds. */
export function budgetS(): number {
  // The best of a few: threads that collect garbage or compile are counted, too.
  const tries = Array.from({ length: 5 }, () => measureSlowness(() => process.cpuUsage().user / 1_000));
  return usualBudgetS * Math.min(...tries);
}

/** Linux counts in hundredths of a second, whatever the machine. */
const ticksPerSecond = 100;

/**
 * Seconds of processor time that this process and all children that have ended have used so far; `undefined`
 * where the system does not say (it is known on Linux, where the proofs of a course run).
 */
export async function processorTime(): Promise<number | undefined> {
  const stat = await readFile('/proc/self/stat', 'utf8').catch(() => undefined);
  // The program's name stands in brackets and may hold anything. Fields 14 to 17: own and children's time.
  const fields = stat?.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields?.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) / ticksPerSecond, 0);
}

/** What speaks against the cost of a proof. */
export const judgeCost = (seconds: number, budget: number): string[] =>
  seconds <= budget
    ? []
    : [
        `${seconds.toFixed(0)} s, and ${String(budget)} are allowed: make the slowest tests smaller, or drop impostors that others stand for`,
      ];
