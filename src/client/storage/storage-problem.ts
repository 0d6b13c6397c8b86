/**
 * Why something is not stored: no space is left, the storage fails, or somebody has erased what was there. What is full or
 * fails is tried again; what was erased comes back only when the learner wants it.
 */
export type StorageProblem = 'full' | 'failed' | 'erased';

/** A name for what went wrong with the storage. */
export const storageProblemOf = (error: unknown): StorageProblem =>
  error instanceof Error && error.name === 'QuotaExceededError' ? 'full' : 'failed';
