import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** Orders per second during the burst, and outside it. */
  burst: numberKnob(1500, evenly(1000, 3000, 100)),
  after: numberKnob(900, evenly(500, 1200, 50)),
  /** Orders per second that the server can handle. */
  capacity: numberKnob(1000, evenly(500, 2000, 100)),
  /** Maximum queue length; 0 means unbounded. */
  bound: numberKnob(0, [0, 100, 500, 1000, 2000, 5000, 10_000, 20_000]),
  /** The client timeout. */
  patienceS: numberKnob(10, [1, 2, 5, 10, 20, 30, 60]),
  /** Retries per client. */
  retries: wholeKnob(1, 0, 3),
};
export type State = StateOf<typeof knobs>;

/** The start and end of the burst, and the end of the plot, in seconds. */
export const timeline = { from: 20, to: 80, end: 300 };
const ticksPerSecond = 10;
/** The delay before retrying a rejected request, in seconds. It doubles with each retry. */
const backoffS = 1;

/** Order counts for one second, and the queue length at its end. */
export interface SecondStats {
  useful: number;
  /** Served after the client timed out. */
  wasted: number;
  rejected: number;
  queue: number;
}

interface Batch {
  at: number;
  tries: number;
  count: number;
}

/**
 * Simulates a server with a FIFO queue in 100 ms ticks. The server cannot tell which clients have timed out.
 * A client that times out or is rejected retries up to `retries` times.
 */
export function simulate(state: State): SecondStats[] {
  const { burst, after } = state;
  const queue = createQueue(state);
  return Array.from({ length: timeline.end }, (_, time) => {
    const second: SecondStats = { useful: 0, wasted: 0, rejected: 0, queue: 0 };
    const rate = time >= timeline.from && time < timeline.to ? burst : after;
    for (let tick = 0; tick < ticksPerSecond; tick += 1) {
      const now = time * ticksPerSecond + tick;
      queue.timeOut(now);
      queue.arrive({ at: now, tries: 0, count: rate / ticksPerSecond }, second);
      queue.serve(now, second);
    }
    return { ...second, queue: queue.length() };
  });
}

/** Batches stay in the array, and their counts shrink as they are served. */
function createQueue({ capacity, bound, patienceS, retries }: State) {
  const queue: Batch[] = [];
  const pendingRetries = new Map<number, Batch[]>();
  const timeoutTicks = patienceS * ticksPerSecond;
  // Two indexes into `queue`, and the number of queued requests.
  let head = 0;
  let nextToTimeOut = 0;
  let length = 0;

  const scheduleRetry = ({ tries, count }: Batch, at: number) => {
    if (tries >= retries || count < 1e-9) return;
    pendingRetries.set(at, [...(pendingRetries.get(at) ?? []), { at, tries: tries + 1, count }]);
  };
  /** Admits the given share of a batch and rejects the rest. */
  const admit = (batch: Batch, share: number, second: SecondStats) => {
    const admitted = batch.count * share;
    const rejected = { ...batch, count: batch.count - admitted };
    second.rejected += rejected.count;
    scheduleRetry(rejected, batch.at + backoffS * ticksPerSecond * 2 ** batch.tries);
    queue.push({ ...batch, count: admitted });
    length += admitted;
  };
  return {
    length: () => length,
    timeOut(now: number) {
      for (
        let batch = queue[nextToTimeOut];
        batch && batch.at < now - timeoutTicks;
        batch = queue[nextToTimeOut]
      ) {
        scheduleRetry(batch, now);
        nextToTimeOut += 1;
      }
    },
    arrive(batch: Batch, second: SecondStats) {
      const batches = [batch, ...(pendingRetries.get(batch.at) ?? [])];
      const all = batches.reduce((sum, { count }) => sum + count, 0);
      const share = bound === 0 ? 1 : Math.min(1, (bound - length) / all);
      for (const one of batches) admit(one, share, second);
    },
    serve(now: number, second: SecondStats) {
      let remaining = capacity / ticksPerSecond;
      for (let batch = queue[head]; batch && remaining > 1e-9; batch = queue[head]) {
        const count = Math.min(remaining, batch.count);
        second[now - batch.at <= timeoutTicks ? 'useful' : 'wasted'] += count;
        batch.count -= count;
        remaining -= count;
        length -= count;
        if (batch.count < 1e-9) head += 1;
      }
    },
  };
}
