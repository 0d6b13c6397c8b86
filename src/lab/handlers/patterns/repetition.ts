/** Story patterns for reaching a limit, and for what builds up when a step is repeated. */

type RepeatedAction = (index: number) => Promise<unknown>;

/** Repeats a step. To find residue or drift, read nothing in between: a read can repair the data. */
export async function inTurn(count: number, step: RepeatedAction): Promise<void> {
  for (let index = 0; index < count; index += 1) await step(index);
}

/** Starts a step many times, and waits for all of them. */
export async function atOnce(count: number, step: RepeatedAction): Promise<void> {
  await Promise.all(Array.from({ length: count }, (_, index) => step(index)));
}
