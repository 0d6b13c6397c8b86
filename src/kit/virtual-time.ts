import { settle } from './promises.ts';
import { EventQueue, type Scheduled } from './sim/engine/event-queue.ts';

/** Time for code that waits: as it passes, whatever is due goes on at its own moment. No real time passes. */
export interface VirtualTime {
  /** The time in ms. Needs no `this`: pass it on as `now: time.now`. */
  now: () => number;
  /** A promise for the moment `ms` from now (0 or more; RangeError otherwise). */
  wait: (ms: number) => Promise<void>;
  /** Lets `ms` pass (0 or more; RangeError otherwise). */
  pass: (ms: number) => Promise<void>;
  /** Lets time pass until `promise` is decided, and is decided like it; rejects if that is never going to be. */
  finish: <T>(promise: Promise<T>) => Promise<T>;
}

interface Sleeper extends Scheduled {
  wake: () => void;
}

/** What ends a promise that tries for ever. */
const MAX_STEPS = 10_000;
/** Steps in a row with nothing due. An answer may still be on its way up through promises: a retry by recursion has one a try. */
const MAX_IDLE_STEPS = 100;

const requireMs = (ms: number): void => {
  if (!(ms >= 0)) throw new RangeError(`time passes forwards only, not by ${ms} ms`);
};

/** Time that stands at `start` ms until it is told to pass. What is due at one moment goes on in the order of asking. */
export const virtualTime = (start = 0): VirtualTime => {
  const waiting = new EventQueue<Sleeper>();
  let [time, order] = [start, 0];
  /** Goes to the next moment at which something is due, up to `until`; says whether there was one. */
  const step = async (until: number): Promise<boolean> => {
    await settle();
    const next = waiting.first;
    if (!next || next.at > until) return false;
    waiting.pop();
    time = next.at;
    next.wake();
    return true;
  };
  return {
    now: () => time,
    wait: async (ms) => {
      requireMs(ms);
      await new Promise<void>((wake) => waiting.push({ at: time + ms, order: order++, wake }));
    },
    pass: async (ms) => {
      requireMs(ms);
      const until = time + ms;
      while (await step(until));
      time = until;
    },
    finish: async (promise) => {
      let isSettled = false;
      const onSettled = () => void (isSettled = true);
      Promise.resolve(promise).then(onSettled, onSettled);
      for (let [steps, idle] = [0, 0]; steps < MAX_STEPS; steps++) {
        idle = (await step(Infinity)) ? 0 : idle + 1;
        if (isSettled) return promise;
        if (idle === MAX_IDLE_STEPS)
          throw new Error('a promise is never decided: nothing is left that it could wait for');
      }
      throw new Error(`a promise is not decided after ${MAX_STEPS} steps, ${time - start} ms`);
    },
  };
};
