/**
 * Why work is not stored. A write is retried automatically if storage is `full` or has `failed`. Work that was
 * `erased` is saved again only if the learner asks.
 */
export type StorageProblem = 'full' | 'failed' | 'erased';

export const storageProblemOf = (error: unknown): StorageProblem =>
  error instanceof Error && error.name === 'QuotaExceededError' ? 'full' : 'failed';
