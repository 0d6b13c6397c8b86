import type { LearnerQueue } from '../../model/learner-code.ts';
import { guard } from './guard.ts';
import { encodeFailure } from '../core/failure.ts';
import type { Fifo } from '../core/fifo.ts';
import type { Request, ComponentState } from '../core/state.ts';

/**
 * The learner's queue holds at most this many messages, so that even a linear scan copes with a backlog of a
 * million.
 */
const batchSize = 8;

/** The head of a queue's backlog, where the learner's code chooses the next message for a worker. */
export class LearnerQueueAdapter {
  readonly #component: ComponentState;
  readonly #make: () => LearnerQueue;
  /** Messages that were put and not yet taken, oldest first. */
  readonly #held: Request[] = [];
  #queue: LearnerQueue | undefined;

  constructor(component: ComponentState, make: () => LearnerQueue) {
    this.#component = component;
    this.#make = make;
  }

  /** With an idle worker, a message is put and taken immediately. */
  passThrough(message: Request): void {
    this.#put(message);
    this.#take();
  }

  /** The next message for a worker. There must be one, here or in `backlog`. */
  next(backlog: Fifo): Request {
    for (let left = this.#held.length === 0 ? batchSize : 0; left > 0; left -= 1) {
      const message = backlog.shift();
      if (!message) break;
      this.#put(message);
    }
    return this.#take();
  }

  /** Discards all messages. */
  clear(): void {
    this.#queue = undefined;
    this.#held.length = 0;
  }

  #put(message: Request): void {
    this.#held.push(message);
    guard(this.#component, () => (this.#queue ??= this.#make()).put(message.id));
  }

  /** If the learner's code returns no waiting message, the oldest one fails instead, so that none is lost. */
  #take(): Request {
    const at = guard(this.#component, () => {
      const taken = this.#queue?.take();
      const found = this.#held.findIndex(({ id }) => id === taken);
      if (found >= 0) return found;
      throw new Error(
        `a worker received ${taken === undefined ? 'nothing' : 'the wrong job'} while jobs were waiting`,
      );
    });
    const message = this.#held.splice(at ?? 0, 1)[0] as Request;
    if (at === undefined) message.failure = encodeFailure('own', this.#component.index);
    return message;
  }
}
