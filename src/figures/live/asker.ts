// Deprecated path, kept for existing courses. Import `request-queue.ts` instead.
import { type RequestQueue, createRequestQueue } from './request-queue.ts';

export * from './request-queue.ts';

/** @deprecated Use `RequestQueue` from `request-queue.ts`. */
export type Asker<Input> = RequestQueue<Input>;

/** @deprecated Use `createRequestQueue` from `request-queue.ts`. */
export const createAsker = createRequestQueue;
