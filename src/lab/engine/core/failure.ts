import type { Cause } from '../../model/result.ts';

const causes: readonly Cause[] = ['timeout', 'refused', 'limited', 'open', 'down', 'error', 'own'];

/** Why a visit failed, and at which part, in one number; 0 is no failure. */
export const encodeFailure = (cause: Cause, componentIndex: number): number =>
  componentIndex * 8 + causes.indexOf(cause) + 1;

/** One more than the highest number of a failure at so many parts. */
export const failureCodeCount = (componentCount: number): number => componentCount * 8;

export const causeOf = (failure: number): Cause => causes[(failure % 8) - 1] ?? 'error';
export const componentIndexOf = (failure: number): number => Math.floor(failure / 8);
