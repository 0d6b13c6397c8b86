import type { Queue } from '../model/own.ts';
import { attempt } from './caches.ts';
import { failureOf } from './failure.ts';
import type { Line } from './fifo.ts';
import type { Place } from './part-state.ts';
import type { Visit } from './visits.ts';

/** The learner's queue gets so many messages at a time: one that searches all it has stands a backlog of a million, too. */
const batch = 8;

/** The front of a queue's line, where the learner's code says which message a worker gets. */
export class OwnQueue {
  readonly #place: Place;
  readonly #make: () => Queue;
  /** What was put and not taken, oldest first. */
  readonly #held: Visit[] = [];
  #queue: Queue | undefined;

  constructor(place: Place, make: () => Queue) {
    this.#place = place;
    this.#make = make;
  }

  /** A message for which a worker is free goes in and out at once. */
  pass(message: Visit): void {
    this.#put(message);
    this.#take();
  }

  /** The next message for a worker. There must be one, here or in the line `behind`. */
  next(behind: Line): Visit {
    for (let room = this.#held.length === 0 ? batch : 0; room > 0; room -= 1) {
      const message = behind.shift();
      if (!message) break;
      this.#put(message);
    }
    return this.#take();
  }

  /** Loses everything, and says how many messages that was. */
  clear(): number {
    this.#queue = undefined;
    return this.#held.splice(0).length;
  }

  #put(message: Visit): void {
    this.#held.push(message);
    attempt(this.#place, () => (this.#queue ??= this.#make()).put(message.id));
  }

  /** If the code hands out nothing that waits, the oldest message fails in its place: none gets lost. */
  #take(): Visit {
    const at = attempt(this.#place, () => {
      const taken = this.#queue?.take();
      const found = this.#held.findIndex(({ id }) => id === taken);
      if (found >= 0) return found;
      throw new Error(
        `a worker got ${taken === undefined ? 'nothing' : 'another job'} while jobs were waiting`,
      );
    });
    const message = this.#held.splice(at ?? 0, 1)[0] as Visit;
    if (at === undefined) message.failure = failureOf('own', this.#place.index);
    return message;
  }
}
