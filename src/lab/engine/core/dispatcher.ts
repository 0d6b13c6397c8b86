import type { Cause } from '../../model/result.ts';
import { fillCache, answerFromCache } from '../components/cache.ts';
import { firstAttempt, retry, blockedOn, callCount, rejectionCause } from './calls.ts';
import { encodeFailure } from './failure.ts';
import type { Instance } from '../components/instance.ts';
import { enqueueMessage, finishMessage } from '../components/message-queue.ts';
import { sampleServiceMs, onMiss, type CallState } from '../components/component-state.ts';
import { finishReplicaWrite, replicate } from '../components/replication.ts';
import { route } from './routing.ts';
import {
  responding,
  replicaWrite,
  awaitingResponses,
  connect,
  zombie,
  dropped,
  backingOff,
  waitingForConnection,
  waitingForCore,
  reconnecting,
  thinking,
  replicating,
  waitingForSlot,
  inService,
  write,
  type Request,
} from './request.ts';
import type { Simulation } from './simulation.ts';

/**
 * How requests go from part to part and answers come back. An answer is given in a turn of its own, never while its
 * question is still being asked: however many calls a request makes, the stack stays as deep as the design.
 */
export class Dispatcher {
  readonly #sim: Simulation;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  /** Makes the next call of a visit, or ends it if there is none. */
  proceed(request: Request): void {
    if (request.failure !== 0 || !this.#callNext(request)) this.#finish(request);
  }

  /** The agenda has come to a visit. */
  handleEvent(request: Request): void {
    const { state } = request;
    if (state === inService) this.#serviceDone(request);
    else if (state === responding) this.#finish(request);
    else if (state === backingOff) this.#send(request, request.call as CallState);
    else if (state === replicating) request.instance?.acquireCore(request);
    else if (state === thinking) this.#sim.onThinkTimeOver(request);
    else if (state === reconnecting) this.#sim.onReconnect(request);
    else this.#sim.requests.release(request); // it was gone
  }

  /** The time limit of a visit is up: its caller goes on without it, and it goes on without a caller. */
  timeOut(request: Request): void {
    const { requests } = this.#sim;
    const { state } = request;
    const failure = encodeFailure('timeout', blockedOn(request).index);
    requests.anyAbandoned = true;
    if (state === waitingForConnection) request.state = zombie;
    this.#abandon(request, failure, state !== waitingForConnection);
    if (state === dropped) requests.release(request);
  }

  /** A visit fails where it is, for instance because its machine is dead; it must be on no list. */
  fail(request: Request, cause: Cause): void {
    request.component.metrics.failed++;
    request.failure = encodeFailure(cause, request.component.index);
    this.#respondNow(request);
  }

  /** The machine of a visit is dead, and its callers notice. What is on its way elsewhere goes on. */
  abort(request: Request): void {
    const { state, component } = request;
    if (state > awaitingResponses && state !== responding && state !== replicating) return;
    request.instance = undefined;
    if (state === waitingForSlot || state === waitingForCore) this.fail(request, 'down');
    else if (state !== responding) {
      component.metrics.failed++;
      request.state = zombie;
      this.#abandon(request, encodeFailure('down', component.index), true);
    }
  }

  #abandon(request: Request, failure: number, heldConnection: boolean): void {
    const { parent } = request;
    request.parent = undefined;
    request.abandoned = true;
    if (parent) this.#respond(request, parent, failure, heldConnection);
  }

  /** Makes the next call of a visit, or several at once; false if there is none. */
  #callNext(request: Request): boolean {
    const { calls } = request.component;
    let { callIndex, callsLeft } = request;
    while (callsLeft === 0) {
      if (request.cacheMisses > 0) fillCache(request, callIndex - 1);
      if (callIndex === calls.length) return false;
      const next = calls[callIndex++] as CallState;
      if (next.when !== onMiss) request.cacheMisses = 0;
      callsLeft = callCount(next, request);
    }
    const call = calls[callIndex - 1] as CallState;
    const batch = call.together ? callsLeft : 1;
    request.state = awaitingResponses;
    request.callIndex = callIndex;
    request.callsLeft = callsLeft - batch;
    request.pendingCalls = batch;
    for (let i = 0; i < batch; i += 1) this.#send(firstAttempt(this.#sim, request, call), call);
    return true;
  }

  /** Sends a call on its way, as soon as there is a connection. The time limit runs from now. */
  #send(request: Request, call: CallState): void {
    const { events, timeouts } = this.#sim;
    request.arrivedAt = events.now;
    timeouts.start(call.timeoutList, request);
    request.pool = call.pools?.[request.parent?.instance?.index ?? 0];
    if (request.pool?.acquire(request) !== false) this.#arrive(request, call);
  }

  #arrive(request: Request, call: CallState): void {
    const component = call.to;
    component.metrics.calls++;
    if (request.op === write) component.metrics.writes++;
    if (component.partitioned) {
      request.state = dropped;
      return;
    }
    const instance = route(call, request);
    const rejection =
      typeof instance === 'string' ? instance : component.admission && rejectionCause(component);
    if (rejection !== undefined) {
      this.fail(request, rejection);
      return;
    }
    const isFree = component.freeShare > 0 && component.rng.chance(component.freeShare);
    request.serviceMs = isFree ? 0 : sampleServiceMs(component, request.op) * call.size;
    this.#admit(request, instance as Instance);
  }

  #admit(request: Request, instance: Instance): void {
    const { component } = request;
    if (component.isQueue) {
      if (enqueueMessage(this.#sim, request, instance)) this.#respondNow(request);
      else this.fail(request, 'refused');
    } else if (component.hasCores) {
      if (!instance.admit(request)) this.fail(request, 'refused');
    } else if (request.serviceMs === 0 && component.isProxy) {
      if (!this.#callNext(request)) this.#respondNow(request);
    } else {
      const { events } = this.#sim;
      request.state = inService;
      events.schedule(events.now + request.serviceMs, request.id);
    }
  }

  #respondNow(request: Request): void {
    const { events } = this.#sim;
    request.state = responding;
    events.schedule(events.now, request.id);
  }

  #serviceDone(request: Request): void {
    const { component, op } = request;
    request.instance?.releaseCore();
    if (op === replicaWrite) finishReplicaWrite(this.#sim, request);
    else if (component.errorRate > 0 && component.rng.chance(component.errorRate)) {
      component.metrics.failed++;
      request.failure = encodeFailure('error', component.index);
      this.#finish(request);
    } else if (op === connect || (component.isCache && answerFromCache(request))) this.#finish(request);
    else {
      if (component.replicated && op === write) replicate(this.#sim, request);
      this.proceed(request);
    }
  }

  #finish(request: Request): void {
    const sim = this.#sim;
    const { component, failure, parent, call } = request;
    if (component.isClient) {
      sim.onRequestFinished(request);
      sim.requests.release(request);
      return;
    }
    request.instance?.releaseSlot();
    // Whom a breaker has turned away says nothing about those behind it.
    if (component.admission?.recordOutcome && failure !== encodeFailure('open', component.index)) {
      component.admission.recordOutcome(sim.events.now, failure !== 0);
    }
    if (call === undefined) {
      if (request.op !== connect) finishMessage(sim, request);
      else if (sim.onConnectFinished(request)) sim.requests.release(request);
      return;
    }
    component.metrics.responseTimes.add(sim.events.now - request.arrivedAt);
    if (parent !== undefined) this.#respond(request, parent, failure, true);
    else if (failure === 0 && call.from.isClient) sim.onLateResponse();
    sim.requests.release(request);
  }

  /** Tells the caller how a call went; `connected` if it held one of the caller’s connections. */
  #respond(request: Request, parent: Request, failure: number, heldConnection: boolean): void {
    const { requests, timeouts } = this.#sim;
    const call = request.call as CallState;
    timeouts.cancel(call.timeoutList, request);
    const next = heldConnection ? request.pool?.release(requests) : undefined;
    if (next !== undefined) this.#arrive(next, call);
    if (parent.state === zombie) {
      if (--parent.pendingCalls === 0) requests.release(parent);
      return;
    }
    if (failure !== 0) {
      if (retry(this.#sim, request, parent, call)) return;
      if (call.to.store) parent.cacheMisses = -1;
      else parent.failure ||= failure;
    }
    if (--parent.pendingCalls === 0) this.proceed(parent);
  }
}
