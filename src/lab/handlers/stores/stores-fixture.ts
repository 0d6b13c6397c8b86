/** Runs one piece of code against the stores, as a handler. */
import type { Stored } from '../handler-api.ts';
import { run, type Setup } from '../handlers-fixture.ts';

export interface Clock {
  now: () => number;
  sleep: (ms: number) => Promise<void>;
}

export const clockOf = (globals: Stored): Clock => ({
  now: globals.Date.now,
  sleep: (ms) => new Promise((resolve) => globals.setTimeout(resolve, ms)),
});

/** Calls take no time in it. Resolves to the result of the run, in which an exception is a violation. */
export function runOnce(
  parts: Setup['parts'],
  script: (context: Stored, clock: Clock) => unknown,
): ReturnType<typeof run> {
  return run({
    parts,
    seconds: 1,
    handlers: (globals) => ({ write: (_, context) => script(context, clockOf(globals)) }),
    workload: (world) => ({ setup: () => world.call('write', {}), arrivals: {} }),
  });
}

/** Like `runOnce`, but throws what the script throws, such as a failed assertion, or the mistake that ends the run. */
export async function play(
  parts: Setup['parts'],
  script: (context: Stored, clock: Clock) => Promise<void>,
): Promise<void> {
  let failure: unknown;
  const { violations } = await runOnce(parts, (context, clock) =>
    script(context, clock).catch((error: unknown) => {
      failure = error;
    }),
  );
  if (failure) throw failure;
  const mistake = violations.find(({ rule }) => rule === 'threw');
  if (mistake) throw new Error(mistake.text);
}
