import { runLimiter, type Input, type Trace } from './figure/trace.ts';
import { createLimiter, createWindow } from './solution/rate-limiter.ts';

const perMs = 1_000;

/** Sends requests for one key to a new limiter. */
export const play = ({ kind, limit, burst, times }: Input): Trace =>
  runLimiter(
    (now) =>
      kind === 'bucket' ? createLimiter({ limit, perMs, burst, now }) : createWindow({ limit, perMs, now }),
    times,
  );
