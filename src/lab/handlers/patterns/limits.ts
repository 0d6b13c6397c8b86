/** Story patterns for stated ranges and limits, and for what builds up when a step is repeated. */

type Step = (index: number) => Promise<unknown>;

/** Repeats a step. To find residue or drift, read nothing in between: a read can repair the data. */
export async function inTurn(count: number, step: Step): Promise<void> {
  for (let index = 0; index < count; index += 1) await step(index);
}

/** Starts a step many times, and waits for all of them. */
export async function atOnce(count: number, step: Step): Promise<void> {
  await Promise.all(Array.from({ length: count }, (_, index) => step(index)));
}

/** Both ends of a range, their neighbours within it, and 0 if it is in the range. In ascending order. */
export function rangeEnds(min: number, max: number): number[] {
  const candidates = new Set([min, min + 1, 0, max - 1, max]);
  const inRange = [...candidates].filter((value) => value >= min && value <= max);
  return inRange.sort((a, b) => a - b);
}

interface Churn {
  limit: number;
  rounds: number;
  add: Step;
  remove: Step;
}

/** Fills a collection to its limit, and then replaces its oldest item in each round. Items are numbered from 0. */
export async function churnAtLimit({ limit, rounds, add, remove }: Churn): Promise<void> {
  await inTurn(limit, add);
  await inTurn(rounds, async (oldest) => {
    await remove(oldest);
    await add(oldest + limit);
  });
}
