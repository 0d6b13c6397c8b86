/** Keeps the learner's code from running while the tracer reads a value. */

let isReading = false;

/** A Proxy cannot be recognised, so each of the learner's functions calls this first, in case it is a trap. */
export function refuseWhileReading(): void {
  if (isReading) throw new Error('a value is being read');
}

export function guarded<T>(read: () => T, fallback: T): T {
  const wasReading = isReading;
  isReading = true;
  try {
    return read();
  } catch {
    return fallback;
  } finally {
    isReading = wasReading;
  }
}
