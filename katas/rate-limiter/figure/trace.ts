/** A limiter's settings and the request times in ms, in ascending order. */
export interface Input {
  kind: 'bucket' | 'window';
  /** Requests per second. */
  limit: number;
  /** The capacity of the token bucket. The sliding window ignores it. */
  burst: number;
  times: readonly number[];
}

/** Whether each request was allowed. `broken` is the error thrown by the next request, if any. */
export interface Trace {
  allowed: boolean[];
  broken?: string;
}

/** The part of a limiter's API that the figure uses. */
interface Limiter {
  take(key: string): { allowed: boolean };
}

/** Sends the requests to a new limiter, setting its clock to the time of each. */
export function runLimiter(createLimiter: (now: () => number) => Limiter, times: readonly number[]): Trace {
  const allowed: boolean[] = [];
  let time = 0;
  try {
    const limiter = createLimiter(() => time);
    for (const at of times) {
      time = at;
      allowed.push(Boolean(limiter.take('ann').allowed));
    }
    return { allowed };
  } catch (error) {
    return { allowed, broken: error instanceof Error ? error.message : String(error) };
  }
}
