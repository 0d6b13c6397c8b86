import { fillCaches } from '../components/cache.ts';
import { onMiss } from '../components/call-state.ts';
import { downstream, type CallTrace } from '../metrics/trace.ts';
import {
  blockedOn,
  callCount,
  firstAttempt,
  handleCallFailure,
  opOf,
  retry,
  scheduleHedge,
} from './calls.ts';
import { joinSharedCall, shareOutcome } from './coalescing.ts';
import { encodeFailure } from './failure.ts';
import {
  awaitingResponses,
  cacheMiss,
  dropped,
  following,
  hedging,
  read,
  waitingForConnection,
  zombie,
} from './request.ts';
import type { Simulation } from './simulation.ts';
import type { Request, CallState } from './state.ts';
import { takeTrace } from '../metrics/tracing.ts';

/** Takes over a call when it arrives at the callee, and a request when its calls have returned. */
interface CallHandler {
  arrive(request: Request, call: CallState): void;
  proceed(request: Request): void;
}

/** The caller's side of a call: sending, connection pools, timeouts, retries, hedging and coalescing. */
export class Caller {
  readonly #sim: Simulation;
  readonly #handler: CallHandler;

  constructor(sim: Simulation, handler: CallHandler) {
    this.#sim = sim;
    this.#handler = handler;
  }

  /** Makes a request's next call, or a batch of parallel calls. Returns false if none is left. */
  callNext(request: Request): boolean {
    const { calls } = request.component;
    let { callIndex, callsLeft } = request;
    while (callsLeft === 0) {
      if (callIndex === calls.length) return false;
      callsLeft = callCount(calls[callIndex++] as CallState, request);
      request.cacheMisses = 0;
    }
    const call = calls[callIndex - 1] as CallState;
    request.state = awaitingResponses;
    request.callIndex = callIndex;
    if (request.trace !== undefined) request.trace.enter(downstream, this.#sim.events.now);
    if (call.isPlain && callsLeft === 1) {
      request.callsLeft = 0;
      request.pendingCalls = 1;
      const child = firstAttempt(this.#sim, request, call);
      this.#sim.timeouts.start(call.timeoutList, child);
      this.#handler.arrive(child, call);
    } else this.#sendGroup(request, call, callsLeft);
    return true;
  }

  /** Starts the next of a call's repeats, or all of them and the calls that are parallel to it. */
  #sendGroup(request: Request, first: CallState, repeats: number): void {
    const batch = first.together ? repeats : 1;
    request.callsLeft = repeats - batch;
    this.#sendBatch(request, first, batch);
    for (let call = first; call.joinsNext;) {
      call = request.component.calls[request.callIndex++] as CallState;
      this.#sendBatch(request, call, callCount(call, request));
    }
  }

  #sendBatch(request: Request, call: CallState, size: number): void {
    const scatters = call.to.scatters && opOf(call, request) === read;
    const count = scatters ? size * call.to.shards : size;
    request.pendingCalls += count;
    // A fixed order would give a budget of hedges or retries to the same shards every time.
    const first = scatters ? Math.floor(call.to.routingRng.fraction() * call.to.shards) : 0;
    for (let i = 0; i < count; i += 1) {
      const child = firstAttempt(this.#sim, request, call);
      if (scatters) child.shard = (first + i) % call.to.shards;
      this.send(child, call);
    }
  }

  /** Starts an attempt. The timeout includes the wait for a connection. */
  send(request: Request, call: CallState): void {
    const sim = this.#sim;
    request.arrivedAt = sim.events.now;
    sim.timeouts.start(call.timeoutList, request);
    if (call.coalesces && joinSharedCall(sim, request, call)) return;
    if (call.hedgeMs >= 0) scheduleHedge(sim, request, call);
    this.#transmit(request, call);
  }

  /** The original request has had no response for `hedgeMs`. */
  sendHedge(hedge: Request): void {
    const { events, requests, timeouts } = this.#sim;
    const call = hedge.call as CallState;
    const original = hedge.twin as Request;
    if (call.hedgeTokens < 1) {
      call.to.metrics.deniedHedges++;
      hedge.twin = original.twin = hedge.parent = undefined;
      requests.release(hedge);
      return;
    }
    call.hedgeTokens -= 1;
    hedge.shared = original.shared;
    hedge.arrivedAt = events.now;
    hedge.write?.note('hedged', call.from.index);
    timeouts.start(call.timeoutList, hedge);
    this.#transmit(hedge, call);
  }

  /** The caller gives up on a request. The callee does not notice and keeps working on it. */
  timeOut(request: Request): void {
    request.trace?.noteTimeout((request.call as CallState).timeoutList.ms);
    this.abandon(request, encodeFailure('timeout', blockedOn(request).index));
  }

  /** Ends a call without the callee's response. A failure of 0 means that the caller no longer needs it. */
  abandon(request: Request, failure: number): void {
    const { events, requests } = this.#sim;
    const { state, parent, pool } = request;
    request.abandoned = requests.anyAbandoned = true;
    if (parent === undefined) return;
    if (state === following) request.state = zombie;
    else if (state === waitingForConnection) {
      pool?.leave(request, events.now);
      request.pool = undefined;
    }
    if (failure === 0) this.#endAttempt(request);
    else this.respond(request, parent, failure);
    if (state === dropped) {
      if (request.instance) request.instance.unanswered--;
      requests.release(request);
    }
  }

  /** Delivers the outcome of an attempt to the caller, which may retry it. */
  respond(request: Request, parent: Request, failure: number): void {
    const sim = this.#sim;
    sim.observer?.callEnded(request, failure);
    this.#endAttempt(request);
    if (request.twin !== undefined && !this.#settleHedge(request, request.twin, failure)) return;
    if (request.shared !== undefined) shareOutcome(sim, request, failure);
    if (parent.state === zombie) {
      if (--parent.pendingCalls === 0) sim.requests.release(parent);
      return;
    }
    if (failure === 0) this.#accept(request, parent);
    else if (retry(sim, request, parent, failure)) return;
    else handleCallFailure(sim, parent, request.call as CallState, failure);
    if (--parent.pendingCalls > 0) return;
    // The last of several parallel calls is the one on the critical path.
    if (request.trace !== undefined) parent.trace?.absorb(takeTrace(request, sim.events.now) as CallTrace);
    if (parent.withheld !== 0) {
      parent.served &= ~parent.withheld;
      parent.withheld = 0;
    }
    this.#handler.proceed(parent);
  }

  #transmit(request: Request, call: CallState): void {
    if (call.pools !== undefined) {
      request.pool = call.pools[request.parent?.instance?.index ?? 0];
      if (request.pool?.acquire(request, this.#sim.events.now) === false) return;
    }
    this.#handler.arrive(request, call);
  }

  /** Frees the timeout and the connection of an attempt, and tells a learner's balancer. */
  #endAttempt(request: Request): void {
    const { events, requests, timeouts } = this.#sim;
    const call = request.call as CallState;
    this.#sim.demand?.recordWait(request, call.from);
    request.parent = undefined;
    timeouts.cancel(call.timeoutList, request);
    call.learnerBalancer?.release(request);
    if (request.pool === undefined) return;
    const next = request.pool.release(requests, events.now);
    if (next !== undefined) this.#handler.arrive(next, call);
  }

  /** The first success of a hedged call wins. Returns false if the caller keeps waiting for the other request. */
  #settleHedge(request: Request, twin: Request, failure: number): boolean {
    request.twin = twin.twin = undefined;
    if (twin.state === hedging) {
      twin.state = zombie;
      twin.parent = undefined;
    } else if (failure !== 0) {
      request.shared = undefined;
      return false;
    } else {
      twin.shared = undefined;
      this.#sim.observer?.callCancelled(twin);
      this.abandon(twin, 0);
    }
    return true;
  }

  /** Takes over what a successful call has returned. */
  #accept(request: Request, parent: Request): void {
    const call = request.call as CallState;
    parent.served |= request.served;
    parent.reply = request.reply;
    if (request.found > parent.found) {
      parent.found = request.found;
      parent.foundAt = request.foundAt;
    }
    if ((request.flags & cacheMiss) !== 0 && call.to.store !== undefined) {
      if (!call.joinsNext) parent.cacheMisses = Math.abs(parent.cacheMisses) + 1;
      if (call.fillsCache) parent.missedCalls |= 1 << call.index;
    } else if (parent.missedCalls !== 0 && call.when <= onMiss) {
      const isLast = !call.fansOut || parent.pendingCalls + parent.callsLeft === 1;
      if (isLast && parent.failure === 0) fillCaches(this.#sim, parent, request);
    }
  }
}
