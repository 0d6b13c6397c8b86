import type { FailureCause } from '../../model/result.ts';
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
 * Moves requests between components and returns their responses. A response is always a separate event, never
 * delivered while its request is being sent, so the stack depth depends on the design and not on the number of
 * calls.
 */
export class Dispatcher {
  readonly #sim: Simulation;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  /** Makes a request's next call, or finishes the request if it has failed or has no calls left. */
  proceed(request: Request): void {
    if (request.failure !== 0 || !this.#callNext(request)) this.#finish(request);
  }

  handleEvent(request: Request): void {
    const { state } = request;
    if (state === inService) this.#serviceDone(request);
    else if (state === responding) this.#finish(request);
    else if (state === backingOff) this.#send(request, request.call as CallState);
    else if (state === replicating) request.instance?.acquireCore(request);
    else if (state === thinking) this.#sim.onThinkTimeOver(request);
    else if (state === reconnecting) this.#sim.onReconnect(request);
    else this.#sim.requests.release(request); // a zombie
  }

  /** The caller gives up on a request. The callee does not notice and keeps working on it. */
  timeOut(request: Request): void {
    const { requests } = this.#sim;
    const { state } = request;
    const failure = encodeFailure('timeout', blockedOn(request).index);
    requests.anyAbandoned = true;
    if (state === waitingForConnection) request.state = zombie;
    this.#abandon(request, failure, state !== waitingForConnection);
    if (state === dropped) requests.release(request);
  }

  /** Fails a request at its current component. It must not be in any queue. */
  fail(request: Request, cause: FailureCause): void {
    request.component.metrics.failed++;
    request.failure = encodeFailure(cause, request.component.index);
    this.#respondNow(request);
  }

  /** Fails a request whose instance has crashed. Its downstream calls continue. */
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

  /** Makes a request's next call, or a batch of parallel calls. Returns false if none is left. */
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

  /** Sends a call once it has a connection. The timeout includes the wait for the connection. */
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
    // A breaker's own rejections say nothing about the health of its callee.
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

  /** Delivers the outcome of a call to the caller, which may retry it. */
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
