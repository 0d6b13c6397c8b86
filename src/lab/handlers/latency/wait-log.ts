/**
 * What handlers have waited for. Their code takes no time, and runs only after a wait has ended, so the wait that ended
 * last has led to whatever the code does next. That also holds if the code awaits a promise of another request.
 */
import type { Instance } from '../../engine/core/state.ts';
import type { TraceTotals } from '../../engine/metrics/recorder.ts';
import type { CallTrace } from '../../engine/metrics/trace.ts';
import type { CallSite } from '../call-sites.ts';
import type { Trail } from '../trail.ts';

/** A call, a timer or the start of a handler. Times are on the engine's clock. */
export interface Wait {
  kind: 'call' | 'timer' | 'start';
  from: number;
  /** Infinity until it ends. */
  to: number;
  /** The wait that had ended last when this one began. */
  previous: Wait | undefined;
  /** The wait before it, if both ended at the same time. A crash fails many calls before any of their handlers resumes. */
  endedWith: Wait | undefined;
  /** The run of a handler that it belongs to. That of a timer is unknown. */
  owner: HandlerTiming | undefined;
  site: CallSite | undefined;
  /** Of a service's call that has ended. */
  trace: CallTrace | undefined;
}

/** One run of a handler. */
export interface HandlerTiming {
  instance: Instance | undefined;
  startedAt: number;
  calls: Wait[];
  /** The wait after which it returned or threw. It has none if it crashed or is still running. */
  lastWait: Wait | undefined;
}

/** A client's request. In its trace, each run of its handler is one span. */
export interface RequestTiming {
  sentAt: number;
  trace: CallTrace;
  handlers: HandlerTiming[];
}

export class WaitLog {
  /** The requests that have failed or were slow, each with the totals that count it. */
  readonly missed = new Map<Trail, RequestTiming & { totals: TraceTotals }>();
  /** The request that was answered last. */
  lastAnswered: RequestTiming | undefined;
  readonly #inFlight = new Map<Trail | undefined, RequestTiming>();
  readonly #clock: { readonly now: number };
  #latest: Wait | undefined;

  constructor(clock: { readonly now: number }) {
    this.#clock = clock;
  }

  startRequest(trail: Trail, trace: CallTrace): void {
    this.#inFlight.set(trail, { sentAt: this.#clock.now, trace, handlers: [] });
  }

  /** Forgets the request, unless some totals count it. */
  endRequest(trail: Trail, totals: TraceTotals | undefined): void {
    const timing = this.#inFlight.get(trail);
    this.#inFlight.delete(trail);
    this.lastAnswered = timing;
    if (timing && totals) this.missed.set(trail, { ...timing, totals });
  }

  /** `request` is the one whose client waits for this run. */
  startHandler(instance: Instance | undefined, request: Trail | undefined): HandlerTiming {
    const handler: HandlerTiming = { instance, startedAt: this.#clock.now, calls: [], lastWait: undefined };
    this.#inFlight.get(request)?.handlers.push(handler);
    this.#latest = undefined;
    this.end(this.begin('start', handler));
    return handler;
  }

  endHandler(handler: HandlerTiming): void {
    handler.lastWait = this.#latest;
  }

  begin(kind: Wait['kind'], owner?: HandlerTiming, site?: CallSite): Wait {
    const from = this.#clock.now;
    const previous = this.#latest?.to === from ? this.#latest : undefined;
    const wait = { kind, from, to: Infinity, previous, endedWith: undefined, owner, site, trace: undefined };
    if (kind === 'call') owner?.calls.push(wait);
    return wait;
  }

  end(wait: Wait, trace?: CallTrace): void {
    wait.to = this.#clock.now;
    wait.trace = trace;
    if (this.#latest?.to === wait.to) wait.endedWith = this.#latest;
    this.#latest = wait;
  }
}

/** For how long a run of a handler has had no call in progress. */
export function idleMsOf({ startedAt, calls }: HandlerTiming, now: number): number {
  let idleMs = 0;
  let busyUntil = startedAt;
  for (const { from, to } of calls) {
    idleMs += Math.max(0, from - busyUntil);
    busyUntil = Math.max(busyUntil, to);
  }
  return idleMs + Math.max(0, now - busyUntil);
}
