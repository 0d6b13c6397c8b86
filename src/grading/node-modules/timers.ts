/** `node:timers/promises`. It calls the global timers, so that `vi.useFakeTimers()` controls it. */
import { abortError } from './errors.ts';

interface Options {
  signal?: AbortSignal | undefined;
}

/** `start` sets a timer, and returns a function that clears it. */
function wait<T>(start: (onTime: () => void) => () => void, value: T, { signal }: Options = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const abort = (): void => {
      clear();
      reject(abortError(signal as AbortSignal));
    };
    const clear = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    signal?.addEventListener('abort', abort, { once: true });
  });
}

function timeout(ms?: number, value?: unknown, options?: Options): Promise<unknown> {
  const start = (onTime: () => void): (() => void) => {
    const timer = setTimeout(onTime, ms);
    return () => clearTimeout(timer);
  };
  return wait(start, value, options);
}

function immediate(value?: unknown, options?: Options): Promise<unknown> {
  const start = (onTime: () => void): (() => void) => {
    const timer = setImmediate(onTime);
    return () => clearImmediate(timer);
  };
  return wait(start, value, options);
}

/** As in Node, a slow reader still gets every tick. */
async function* interval(ms?: number, value?: unknown, options?: Options): AsyncGenerator {
  let unread = 0;
  let onTick: (() => void) | undefined;
  const timer = setInterval(() => {
    unread += 1;
    onTick?.();
  }, ms);
  const stop = (): void => clearInterval(timer);
  const awaitTick = (onTime: () => void): (() => void) => {
    onTick = onTime;
    return stop;
  };
  options?.signal?.addEventListener('abort', stop);
  try {
    for (;;) {
      if (unread === 0) await wait(awaitTick, undefined, options);
      unread -= 1;
      yield value;
    }
  } finally {
    stop();
    options?.signal?.removeEventListener('abort', stop);
  }
}

export const timers = {
  setTimeout: timeout,
  setImmediate: immediate,
  setInterval: interval,
  scheduler: {
    wait: (ms: number, options?: Options) => timeout(ms, undefined, options),
    yield: () => immediate(),
  },
};
