import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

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
export const times = { from: 20, to: 80, end: 300 };
const ticksPerSecond = 10;
/** The delay before retrying a rejected request, in seconds. It doubles with each retry. */
const backOffS = 1;

/** Order counts for one second, and the queue length at its end. */
export interface Second {
  useful: number;
  /** Served after the client timed out. */
  wasted: number;
  refused: number;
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
export function history(state: State): Second[] {
  const { burst, after } = state;
  const line = openLine(state);
  return Array.from({ length: times.end }, (_, time) => {
    const second: Second = { useful: 0, wasted: 0, refused: 0, queue: 0 };
    const rate = time >= times.from && time < times.to ? burst : after;
    for (let tick = 0; tick < ticksPerSecond; tick += 1) {
      const now = time * ticksPerSecond + tick;
      line.giveUp(now);
      line.arrive({ at: now, tries: 0, count: rate / ticksPerSecond }, second);
      line.serve(now, second);
    }
    return { ...second, queue: line.length() };
  });
}

/** Batches stay in the array, and their counts shrink as they are served. */
function openLine({ capacity, bound, patienceS, retries }: State) {
  const queue: Batch[] = [];
  const comingAgain = new Map<number, Batch[]>();
  const patience = patienceS * ticksPerSecond;
  let [served, impatient, length] = [0, 0, 0]; // two indexes into `queue`, and the number of queued requests

  const comeAgain = ({ tries, count }: Batch, at: number) => {
    if (tries >= retries || count < 1e-9) return;
    comingAgain.set(at, [...(comingAgain.get(at) ?? []), { at, tries: tries + 1, count }]);
  };
  /** Admits the given share of a batch and rejects the rest. */
  const enter = (batch: Batch, share: number, second: Second) => {
    const room = batch.count * share;
    const refused = { ...batch, count: batch.count - room };
    second.refused += refused.count;
    comeAgain(refused, batch.at + backOffS * ticksPerSecond * 2 ** batch.tries);
    queue.push({ ...batch, count: room });
    length += room;
  };
  return {
    length: () => length,
    giveUp(now: number) {
      for (let batch = queue[impatient]; batch && batch.at < now - patience; batch = queue[impatient]) {
        comeAgain(batch, now);
        impatient += 1;
      }
    },
    arrive(batch: Batch, second: Second) {
      const batches = [batch, ...(comingAgain.get(batch.at) ?? [])];
      const all = batches.reduce((sum, { count }) => sum + count, 0);
      const share = bound === 0 ? 1 : Math.min(1, (bound - length) / all);
      for (const one of batches) enter(one, share, second);
    },
    serve(now: number, second: Second) {
      let left = capacity / ticksPerSecond;
      for (let batch = queue[served]; batch && left > 1e-9; batch = queue[served]) {
        const count = Math.min(left, batch.count);
        second[now - batch.at <= patience ? 'useful' : 'wasted'] += count;
        batch.count -= count;
        left -= count;
        length -= count;
        if (batch.count < 1e-9) served += 1;
      }
    },
  };
}
