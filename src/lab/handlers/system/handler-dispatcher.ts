import { sampleServiceMs } from '../../engine/components/component-state.ts';
import { enqueueMessage } from '../../engine/components/message-queue.ts';
import { occupyLink, transferMs } from '../../engine/components/payload.ts';
import { replicate } from '../../engine/components/replication.ts';
import { firstAttempt } from '../../engine/core/calls.ts';
import { Dispatcher, failByChance } from '../../engine/core/dispatcher.ts';
import { componentIndexOf, encodeFailure } from '../../engine/core/failure.ts';
import {
  awaitingResponses,
  read,
  responding,
  strongRead,
  thinking,
  waitingForSlot,
  write,
} from '../../engine/core/request.ts';
import type { Simulation } from '../../engine/core/simulation.ts';
import type { CallState, ComponentState, Instance, Request } from '../../engine/core/state.ts';
import { earliestDeadline } from '../../engine/core/timeouts.ts';
import type { MetricsRecorder } from '../../engine/metrics/recorder.ts';
import { activities, downstream, CallTrace } from '../../engine/metrics/trace.ts';
import { spend, takeTrace } from '../../engine/metrics/tracing.ts';
import type { OperationState } from '../../engine/workload/operation-state.ts';
import { objectStoreMbps } from '../../model/machines.ts';
import type { Deployment } from './deployment.ts';
import { idleMsOf, WaitLog, type HandlerTiming, type Wait } from '../latency/wait-log.ts';
import { nextHop } from './routes.ts';
import type { Done, HandlerTask, Network, Origin, Reply, StoreTask, Task } from '../task.ts';

/** Smaller payloads take no time on a network link. */
const minTransferKb = 2;

/**
 * Carries tasks as requests of the engine, so that they queue, time out, retry and meet faults like any other. Each task
 * gets a record of its own at its origin, which stands for the client or the handler that awaits it.
 */
export class HandlerDispatcher extends Dispatcher implements Network {
  readonly waits: WaitLog;
  readonly #sim: Simulation;
  readonly #deployment: Deployment;
  #recorder: MetricsRecorder | undefined;
  #onArrival: (operation: OperationState, key: number) => void = () => undefined;
  readonly #senders = new Map<Request, { done: Done; origin: Origin; wait: Wait | undefined }>();
  readonly #ticks = new Map<Task, Request>();
  readonly #hops = new Map<number, CallState | undefined>();
  readonly #groupKeys = new Map<string, number>();
  /** What the CDNs have, by component and key. */
  readonly #edge = new Map<string, { reply: Reply; expiresAt: number }>();

  constructor(sim: Simulation, deployment: Deployment) {
    super(sim);
    this.waits = new WaitLog(sim.events);
    this.#sim = sim;
    this.#deployment = deployment;
    // A handler decides what a failed call to a cache means.
    for (const call of sim.components.flatMap(({ calls }) => calls)) call.isCacheAside = false;
  }

  /** Takes over the clients: an arrival now starts a user of the workload, whose requests are measured. */
  connect(recorder: MetricsRecorder, onArrival: (operation: OperationState, key: number) => void): void {
    const sim = this.#sim;
    this.#recorder = recorder;
    this.#onArrival = onArrival;
    sim.onRequestSent = () => undefined;
    sim.onThinkTimeOver = (timer) => {
      const { run, wait } = timer.body as { run: () => void; wait: Wait };
      this.waits.end(wait);
      sim.requests.release(timer);
      run();
    };
  }

  setTimer(ms: number, run: () => void, call?: { origin: Origin; task: Task }): void {
    const { events, requests, components, operations } = this.#sim;
    const timer = requests.allocate(
      components[0] as ComponentState,
      operations[0] as OperationState,
      events.now,
    );
    timer.state = thinking;
    const wait = this.waits.begin(call ? 'call' : 'timer', call?.origin.timing, call?.task.site);
    timer.body = { run, wait };
    events.schedule(events.now + ms, timer.id);
  }

  send(origin: Origin, task: Task, done: Done): void {
    const { events, requests, operations } = this.#sim;
    const { component } = origin;
    const request = requests.allocate(component, operations[origin.operation] as OperationState, events.now);
    request.instance = origin.instance;
    request.body = task;
    request.op = read;
    request.key = request.tenant = 0;
    if (component.isClient) this.#recorder?.recordSent(request);
    request.op = task.isWrite ? write : read;
    request.key = task.kind === 'store' ? (task.row?.lock ?? 0) : this.#keyOf(task);
    if (task.kind === 'store' && task.isStrong) request.flags = strongRead;
    const served = requests.all[origin.request ?? -1];
    if (served) served.callIndex = (this.#hopOf(request, task)?.index ?? 0) + 1;
    if (served) served.pendingCalls += 1;
    // No client waits for a worker.
    if (!component.isQueue) request.trace = new CallTrace(events.now, true);
    if (origin.trail && request.trace) this.waits.startRequest(origin.trail, request.trace);
    const wait = origin.timing && this.waits.begin('call', origin.timing, task.site);
    this.#senders.set(request, { done, origin, wait });
    this.proceed(request);
  }

  /** Puts a tick of its schedule into a queue, unless the previous one still waits for a worker. */
  enqueueTick(task: HandlerTask): void {
    const previous = this.#ticks.get(task);
    if (previous?.body === task && previous.state === waitingForSlot) return;
    const message = this.#createMessage(task);
    const instance = task.to.instances[0] as Instance;
    // A tick carries no message, so nothing is lost if it fails.
    message.batched = 0;
    this.#ticks.set(task, message);
    if (!instance.up || !instance.admit(message)) this.#sim.requests.release(message);
  }

  deliver(task: HandlerTask): void {
    const message = this.#createMessage(task);
    const instance = task.to.instances[0] as Instance;
    // The queue copies the message, or adds it to a batch.
    if (instance.up) enqueueMessage(this.#sim, message, instance);
    this.#sim.requests.release(message);
  }

  #createMessage(task: HandlerTask): Request {
    const { events, requests, operations } = this.#sim;
    const message = requests.allocate(task.to, operations[0] as OperationState, events.now);
    const serviceMs = task.to.serviceMs[write];
    return Object.assign(message, { body: task, op: write, key: this.#keyOf(task), serviceMs, batched: 1 });
  }

  /** The engine forms batches by a numeric key. A hash would mix the groups that collide. */
  #keyOf({ group }: HandlerTask): number {
    if (group === undefined) return 0;
    const key = this.#groupKeys.get(group) ?? this.#groupKeys.size + 1;
    this.#groupKeys.set(group, key);
    return key;
  }

  /** Passes a task on towards its destination, or returns its reply. */
  override proceed(request: Request): void {
    const { component, callIndex } = request;
    const task = request.body as Task | undefined;
    if (!task) {
      const { operation, key } = request;
      this.#sim.requests.release(request);
      return this.#onArrival(operation, key - operation.firstKey);
    }
    if (request.failure !== 0 || (component === task.to && !this.#senders.has(request)))
      return this.#respond(request, task);
    const hop = this.#hopOf(request, task);
    if (!hop) request.failure = encodeFailure('down', task.to.index);
    if (!hop || callIndex > hop.index) return this.#respond(request, task);
    const lookUp = component.calls
      .slice(callIndex, hop.index)
      .find(({ to }) => to.config.kind === 'dns' && to.calls.length === 0);
    const call = lookUp ?? hop;
    request.state = awaitingResponses;
    request.callIndex = call.index + 1;
    request.pendingCalls = 1;
    request.trace?.enter(downstream, this.#sim.events.now);
    this.caller.send(firstAttempt(this.#sim, request, call), call);
  }

  override arrive(request: Request, call: CallState): void {
    const task = request.body as Task;
    if (call.to === task.to && task.kind === 'store') request.shard = task.shard ?? -1;
    // An earlier attempt may have become a read.
    request.op = task.isWrite ? write : read;
    super.arrive(request, call);
  }

  /** Scales the service time by what the task has to do. */
  override admit(request: Request, instance: Instance): void {
    const { component } = request;
    const task = request.body as Task | undefined;
    if (task?.to === component && component.isQueue && task.kind === 'store')
      return this.#keepForLater(request, task);
    const hasRoom = instance.inFlight < instance.spec.slots + instance.spec.maxBacklog;
    if (task?.to === component && hasRoom) {
      const reply = task.kind === 'store' ? this.#start(request, task, instance) : undefined;
      request.serviceMs *= reply?.size ?? (task.kind === 'store' ? task.size : undefined) ?? 1;
      if (component.config.kind === 'object-store')
        request.serviceMs += transferMs(task.kb + (reply?.kb ?? 0), objectStoreMbps);
      if (task.site) {
        task.site.workMs[instance.shard] = (task.site.workMs[instance.shard] ?? 0) + request.serviceMs;
      }
    }
    if (task?.to === component && component.isQueue) component.metrics.kb += task.kb;
    super.admit(request, instance);
  }

  /** A delayed message needs no worker yet. */
  #keepForLater(request: Request, task: StoreTask): void {
    const { events } = this.#sim;
    this.#execute(request, task, () => task.run(undefined));
    request.state = responding;
    events.schedule(events.now, request.id);
  }

  /** The calls of a crashed handler go on. Nothing awaits their replies. */
  override abort(request: Request): void {
    if (!this.#senders.has(request)) super.abort(request);
  }

  protected override serve(request: Request): void {
    const { component, instance } = request;
    const task = request.body as Task;
    const isHere = task.to === component;
    if (request.failure === 0 && isHere && task.kind === 'handler') return this.#invoke(request, task);
    if (component.unreliable && request.failure === 0) failByChance(request);
    if (request.failure !== 0 || (component.config.kind === 'dns' && component.calls.length === 0))
      return this.finish(request);
    if (component.config.kind === 'cdn' && this.#answerFromEdge(request, task))
      return this.#respond(request, task);
    if (isHere && task.kind === 'store' && request.reply === undefined) {
      const { position } = this.#execute(request, task, () => task.run(instance)) ?? {};
      request.version = position ?? 0;
      if (position !== undefined && component.replicated && replicate(this.#sim, request, task.size)) return;
    }
    this.proceed(request);
  }

  /** Answers a read when it arrives. A write that is bound to fail is only a read, and takes no lock. */
  #start(request: Request, task: StoreTask, instance: Instance): Reply | undefined {
    if (task.size === undefined) return this.#execute(request, task, () => task.run(instance));
    const refusal = task.refuse && this.#execute(request, task, task.refuse);
    if (!refusal) return undefined;
    request.op = read;
    request.serviceMs = sampleServiceMs(request.component, read);
    return { ...refusal, size: 1 };
  }

  #execute(request: Request, task: StoreTask, run: () => Reply | undefined): Reply | undefined {
    try {
      return (request.reply = run());
    } catch (error) {
      task.onError?.(error);
      return (request.reply = {});
    }
  }

  #invoke(request: Request, task: HandlerTask): void {
    const { component, instance, operation } = request;
    const timing = this.waits.startHandler(instance, component.isQueue ? undefined : task.causes[0]);
    const timeLeftMs = earliestDeadline(request) - this.#sim.events.now;
    const origin: Origin = {
      component,
      instance,
      operation: operation.index,
      request: request.id,
      timing,
      timeLeftMs,
    };
    const willCrash = component.unreliable && component.rng.chance(instance?.errorRate ?? 0);
    request.state = awaitingResponses;
    request.pendingCalls = 0;
    spend(request, activities.handler, this.#sim.events.now);
    const done: Done = (outcome) => {
      origin.request = undefined;
      // A crash has already failed the request.
      if (request.state !== awaitingResponses) return;
      if (outcome !== encodeFailure('down', component.index)) this.#recordEnd(request, task, timing);
      request.pendingCalls = 0;
      if (typeof outcome !== 'number') request.reply = outcome;
      else if (componentIndexOf((request.failure = outcome)) === component.index)
        component.metrics.failed += 1;
      this.#respond(request, task);
    };
    const { config } = component;
    const delivery = config.kind === 'queue' && {
      isRepeated: task.isRepeated === true || request.attempt > 1,
      isLastAttempt: request.attempt >= config.tries,
    };
    this.#deployment.invoke(origin, delivery ? { ...task, ...delivery } : task, done, willCrash);
  }

  /** A handler has returned or thrown. */
  #recordEnd(request: Request, { handler }: HandlerTask, timing: HandlerTiming): void {
    const { demand, events } = this.#sim;
    this.waits.endHandler(timing);
    const idleMs = demand ? idleMsOf(timing, events.now) : 0;
    if (idleMs > 0)
      demand?.recordIdle(request, idleMs, { name: `Waiting for a timer or a promise in \`${handler}\`` });
  }

  #answerFromEdge(request: Request, { cacheKey }: Task): boolean {
    const { id, metrics } = request.component;
    const entry = cacheKey === undefined ? undefined : this.#edge.get(id + cacheKey);
    const isHit = entry !== undefined && entry.expiresAt > this.#sim.events.now;
    if (isHit) request.reply = entry.reply;
    metrics[isHit ? 'hits' : 'misses'] += 1;
    return isHit;
  }

  #respond(request: Request, task: Task): void {
    const { component, call, failure } = request;
    const reply = (request.reply ?? {}) as Reply;
    const sender = this.#senders.get(request);
    if (sender) {
      const { events, requests } = this.#sim;
      const served = requests.all[sender.origin.request ?? -1];
      // Without a call in progress, a timeout is the handler's own.
      if (served && (served.pendingCalls -= 1) === 0) served.callIndex = 0;
      const trace = takeTrace(request, events.now);
      if (sender.wait) this.waits.end(sender.wait, trace);
      request.op = read;
      const { trail } = sender.origin;
      if (trail) this.waits.endRequest(trail, this.#recorder?.recordFinished(request));
      this.#senders.delete(request);
      requests.release(request);
      return sender.done(failure === 0 ? reply : failure);
    }
    if (failure !== 0 || !call) return this.finish(request);
    const { kb = 0, maxAgeMs = 0 } = reply;
    if (component.config.kind === 'cdn' && task.cacheKey !== undefined && maxAgeMs > 0) {
      const cached = { ...reply, maxAgeMs: 0, note: `from the cache of ${component.id}` };
      this.#edge.set(component.id + task.cacheKey, {
        reply: cached,
        expiresAt: this.#sim.events.now + maxAgeMs,
      });
    }
    component.metrics.kb += task.kb + kb;
    if (call.isEgress) component.metrics.egressKb += kb;
    if (task.kb + kb < minTransferKb || !component.hasCores || !occupyLink(this.#sim, request, task.kb + kb))
      this.finish(request);
  }

  #hopOf({ component, operation }: Request, { to, isWrite }: Task): CallState | undefined {
    const id = ((component.index * 64 + to.index) * 64 + operation.index) * 2 + Number(isWrite);
    if (!this.#hops.has(id)) this.#hops.set(id, nextHop(component, to, operation.index, isWrite));
    return this.#hops.get(id);
  }
}
