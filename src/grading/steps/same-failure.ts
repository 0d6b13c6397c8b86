import type { Failure } from '../../domain/report.ts';

/** A message without its strings and numbers, which may come from the clock or from random numbers. */
const withoutValues = (message: string): string =>
  message.replaceAll(/\B'(?:[^'\\]|\\.)*'|-?\d+(?:[.,]\d+)*/g, '');

/** Whether two runs of a test have failed at the same point. */
export function isSameFailure(one: Failure, other: Failure): boolean {
  if (one.kind !== other.kind) return false;
  if (one.message === other.message) return true;
  if (one.location?.file !== other.location?.file || one.location?.line !== other.location?.line)
    return false;
  // An error's message may quote the instrumented code, so it is enough that the same line throws.
  if (one.kind === 'error') return one.location !== undefined && one.location.method === undefined;
  // The steps of a simulation must match the replay that the learner sees.
  if (one.kind !== 'assertion' || one.trace !== other.trace) return false;
  return (
    one.story?.length === other.story?.length && withoutValues(one.message) === withoutValues(other.message)
  );
}
