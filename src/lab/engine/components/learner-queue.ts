import type { Queue } from '../../model/own.ts';
import { guard } from './cache.ts';
import { encodeFailure } from '../core/failure.ts';
import type { Fifo } from '../core/fifo.ts';
import type { ComponentState } from './component-state.ts';
import type { Request } from '../core/request.ts';

/** The learner's queue gets so many messages at a time: one that searches all it has stands a backlog of a million, too. */
const batchSize = 8;

/** The front of a queue's line, where the learner's code says which message a worker gets. */
export class LearnerQueue {
  readonly #component: ComponentState;
  readonly #make: () => Queue;
  /** What was put and not taken, oldest first. */
  readonly #held: Request[] = [];
  #queue: Queue | undefined;

  constructor(component: ComponentState, make: () => Queue) {
    this.#component = component;
    this.#make = make;
  }

  /** A message for which a worker is free goes in and out at once. */
  passThrough(message: Request): void {
    this.#put(message);
    this.#take();
  }

  /** The next message for a worker. There must be one, here or in the line `behind`. */
  next(backlog: Fifo): Request {
    for (let left = this.#held.length === 0 ? batchSize : 0; left > 0; left -= 1) {
      const message = backlog.shift();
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

  #put(message: Request): void {
    this.#held.push(message);
    guard(this.#component, () => (this.#queue ??= this.#make()).put(message.id));
  }

  /** If the code hands out nothing that waits, the oldest message fails in its place: none gets lost. */
  #take(): Request {
    const at = guard(this.#component, () => {
      const taken = this.#queue?.take();
      const found = this.#held.findIndex(({ id }) => id === taken);
      if (found >= 0) return found;
      throw new Error(
        `a worker got ${taken === undefined ? 'nothing' : 'another job'} while jobs were waiting`,
      );
    });
    const message = this.#held.splice(at ?? 0, 1)[0] as Request;
    if (at === undefined) message.failure = encodeFailure('own', this.#component.index);
    return message;
  }
}
