/** A failed call, as a handler and a story see it. */
import { causeOf, componentIndexOf } from '../../engine/core/failure.ts';
import type { ComponentState } from '../../engine/core/state.ts';
import type { FailureCause } from '../../model/result.ts';
import { freezeClasses } from '../values.ts';

const failureTexts: Partial<Record<FailureCause, string>> = {
  timeout: 'timed out waiting for',
  refused: 'was rejected by the overloaded',
  limited: 'was rate-limited by',
  open: 'was rejected by the open',
  // The component may have crashed after it received the call.
  down: 'got a connection error from',
};

/** Such as `timed out waiting for db`. */
export const describeFailure = (components: readonly ComponentState[], failure: number): string =>
  `${failureTexts[causeOf(failure)] ?? 'got an error from'} ${components[componentIndexOf(failure)]?.id}`;

/** A call has failed. It may have taken effect all the same. */
export class CallError extends Error {
  override name = 'CallError';
}
freezeClasses(CallError);

/** The code of the failure behind each `CallError`. */
export const failures = new WeakMap<object, number>();
