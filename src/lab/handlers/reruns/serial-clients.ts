/** Makes the clients of a workload send one request at a time, and finds out what such a run can show. */
import type { Code } from '../handler-run.ts';
import type { Journal } from '../story/journal.ts';
import { relevance, type HandlerAttempt, type Trail } from '../trail.ts';
import type { Exchange } from '../workload.ts';

type World = Parameters<Code['workload']>[0];

/** New users stay away while this many requests are unanswered, so that the wait stays short under any load. */
const maxUnanswered = 8;

/** A longer wait could itself break an invariant that has a time limit. */
const harmlessWaitMs = 250;

export class SerialClients {
  /** Whether every request of the workload was sent. Otherwise, passing shows nothing. */
  hasSentAll = true;
  #hasForcedCollision = false;
  #firstLongWaitAt = Infinity;
  #unanswered = 0;
  #latest: Promise<unknown> = Promise.resolve();

  /** Whether nothing overlapped, waited long or went wrong until then. Otherwise, failing shows nothing. */
  wasCalmUntil(time: number, { events, trails }: Journal): boolean {
    if (this.#hasForcedCollision || this.#firstLongWaitAt <= time) return false;
    const earlier = trails.filter(({ sentAt }) => sentAt <= time);
    const steps = [...events, ...earlier.flatMap((trail) => trail.steps)].filter(({ at }) => at <= time);
    const hasTrouble = steps.some((step) => step.isFault || step.relevance > relevance.none);
    return !hasTrouble && !haveOverlapped(earlier);
  }

  wrap(workload: Code['workload']): Code['workload'] {
    return (world) => {
      const script = workload(this.#wrapWorld(world));
      const arrivals = { ...script.arrivals };
      for (const [name, arrive] of Object.entries(arrivals)) {
        arrivals[name] = async (key) => {
          if (this.#unanswered < maxUnanswered) await arrive(key);
          else this.hasSentAll = false;
        };
      }
      return { ...script, arrivals };
    };
  }

  #wrapWorld(world: World): World {
    return {
      ...world,
      call: (operation, input) => this.#inTurn(world, () => world.call(operation, input)),
      download: (operation, url) => this.#inTurn(world, () => world.download(operation, url)),
      upload: (operation, url, content) => this.#inTurn(world, () => world.upload(operation, url, content)),
      withSameRandomNumbers: (first, second) => {
        this.#hasForcedCollision = true;
        return world.withSameRandomNumbers(first, second);
      },
    };
  }

  #inTurn<Output>(world: World, send: () => Promise<Exchange<Output>>): Promise<Exchange<Output>> {
    const deadline = world.now() + harmlessWaitMs;
    const sendLater = (): Promise<Exchange<Output>> => {
      if (world.now() > deadline) this.#firstLongWaitAt = Math.min(this.#firstLongWaitAt, deadline);
      return send();
    };
    const exchange = this.#unanswered === 0 ? send() : this.#latest.then(sendLater);
    const leave = (): void => {
      this.#unanswered -= 1;
    };
    this.#unanswered += 1;
    this.#latest = exchange.then(leave, leave);
    return exchange;
  }
}

/** A job that only reads cannot disturb anything. */
function isIdleJob({ role, calls }: HandlerAttempt): boolean {
  return role === 'job' && calls.every(({ reads, writes }) => reads && !writes);
}

/** Whether a handler made a call between two calls of another. Workers and jobs do not wait for the clients. */
function haveOverlapped(trails: readonly Trail[]): boolean {
  const attempts = [...new Set(trails.flatMap((trail) => trail.attempts))];
  const active = attempts.filter((attempt) => attempt.calls.length > 0 && !isIdleJob(attempt));
  const calls = active.flatMap((attempt) => attempt.calls).sort((a, b) => a.order - b.order);
  const turns = calls.filter(({ attempt }, index) => attempt !== calls[index - 1]?.attempt);
  return turns.length > active.length;
}
