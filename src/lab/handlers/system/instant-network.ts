import type { Deployment } from './deployment.ts';
import type { Done, HandlerTask, Network, Origin, Task } from '../task.ts';

/**
 * Carries tasks in no time, to load the initial data and to audit the final state. Calls come first, then messages, then
 * the next request, so each request sees all the effects of the previous one.
 */
export class InstantNetwork implements Network {
  /** The time that has passed: `msPerRequest` for each request, and whatever timers have waited. */
  elapsedMs = 0;
  msPerRequest = 1;
  deployment: Deployment | undefined;
  readonly #calls = new CallbackQueue();
  readonly #messages = new CallbackQueue();
  readonly #requests = new CallbackQueue();
  /** The earliest last. */
  #timers: { at: number; run: () => void }[] = [];
  /** The queues in which a tick waits for a worker. */
  readonly #waitingTicks = new Set<HandlerTask['to']>();
  #turn = 0;

  send(_origin: Origin, task: Task, done: Done): void {
    if (task.kind === 'store') {
      return this.#calls.push(() => {
        try {
          done(task.run(undefined));
        } catch (error) {
          task.onError?.(error);
        }
      });
    }
    if (task.to.isQueue) {
      this.deliver(task);
      return this.#calls.push(() => done({}));
    }
    this.#requests.push(() => {
      this.elapsedMs += this.msPerRequest;
      this.#invoke(task, done);
    });
  }

  deliver(task: HandlerTask): void {
    this.#messages.push(() => this.#invoke(task, () => undefined));
  }

  /** As during the run, a job that sleeps keeps its worker, and at most one tick waits for it. */
  enqueueTick(task: HandlerTask): void {
    const startWaitingTick = (): void => {
      if (this.#waitingTicks.delete(task.to)) this.enqueueTick(task);
    };
    this.#messages.push(() => {
      if (this.deployment?.isBusyWithJobs(task.to)) this.#waitingTicks.add(task.to);
      else this.#invoke(task, startWaitingTick);
    });
  }

  #invoke(task: HandlerTask, done: Done): void {
    const { to } = task;
    this.#turn += 1;
    const instance = to.running[this.#turn % to.running.length];
    this.deployment?.invoke({ component: to, instance, operation: 0 }, task, done);
  }

  setTimer(ms: number, run: () => void): void {
    const at = this.elapsedMs + ms;
    this.#timers.splice(this.#timers.findLastIndex((other) => other.at > at) + 1, 0, { at, run });
  }

  /** Does the next thing. Returns false if there is nothing to do. */
  step(): boolean {
    const isDue = (this.#timers.at(-1)?.at ?? Infinity) <= this.elapsedMs;
    const next =
      this.#calls.shift() ?? this.#messages.shift() ?? (isDue ? undefined : this.#requests.shift());
    const timer = next ? undefined : this.#timers.pop();
    if (timer) this.elapsedMs = Math.max(this.elapsedMs, timer.at);
    (next ?? timer?.run)?.();
    return (next ?? timer) !== undefined;
  }

  clearTimers(): void {
    this.#timers = [];
    this.#waitingTicks.clear();
  }
}

/** First in, first out. */
class CallbackQueue {
  readonly #items = new Map<number, () => void>();
  #first = 0;

  push(item: () => void): void {
    this.#items.set(this.#first + this.#items.size, item);
  }

  shift(): (() => void) | undefined {
    const item = this.#items.get(this.#first);
    if (item) this.#items.delete(this.#first++);
    return item;
  }
}
