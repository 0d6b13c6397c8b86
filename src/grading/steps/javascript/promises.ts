/**
 * The values of promises, as far as the learner's code reveals them. Asking a promise with `then` would mark its
 * rejection as handled, and so could change the test's result.
 */

import { guarded } from './guard.ts';

/** Where a function's result is kept. It has no `value` while the function runs, or if it throws. */
export interface Completion {
  value?: unknown;
}

/** A promise may be resolved with another, even in a cycle. */
const maxChainLength = 10;

const sources = new WeakMap<object, Completion[]>();

export const isPromise = (value: unknown): value is Promise<unknown> =>
  guarded(() => value instanceof Promise, false);

/** Notes that a promise is resolved with whichever of these gets a value. */
export function resolveWith(promise: unknown, completions: Completion[]): void {
  if (isPromise(promise)) sources.set(promise, completions);
}

/** What `await value` gives, or undefined if that is not known. */
export function fulfilmentOf(value: unknown, length = 0): Completion | undefined {
  if (!isPromise(value)) return { value };
  if (length === maxChainLength) return undefined;
  const completed = sources.get(value)?.filter((completion) => 'value' in completion);
  return completed?.map((completion) => fulfilmentOf(completion.value, length + 1)).find(Boolean);
}
