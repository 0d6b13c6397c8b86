/** The running system: the contents of its stores, and the processes that run its handlers. */
import { isProgrammingError } from '../../domain/programming-error.ts';
import { print } from '../../kit/print.ts';
import { encodeFailure } from '../engine/core/failure.ts';
import type { ComponentState, Instance } from '../engine/core/state.ts';
import { hasClient } from '../model/kinds.ts';
import type { HandlerRandom } from './handler-random.ts';
import { failures, Invocation, type Process, type RunState } from './invocation.ts';
import type { Exports, RealmHost } from './realm.ts';
import { destinationsOf } from './routes.ts';
import { CacheNodes } from './stores/cache-nodes.ts';
import { CacheClient } from './stores/cache.ts';
import { Database } from './stores/database.ts';
import { ObjectClient, objectLimit, Objects } from './stores/object-store.ts';
import { DelayedMessages, mergeMessages, QueueClient } from './stores/queue.ts';
import { Session } from './stores/session.ts';
import { createDatabaseClient } from './stores/table-client.ts';
import type { Done, HandlerTask, Origin, Reply } from './task.ts';
import { addStep, createStep, relevance, Trail, type Step } from './trail.ts';
import { codeName, copy, explainMissing, measure, UsageError } from './values.ts';
import type { Script, ThirdPartyMethod } from './workload.ts';

type Method = ThirdPartyMethod<(input: unknown) => unknown>;
type Connect = (invocation: Invocation) => object;

/** The chance that a fault crashes the handler that it has chosen after each further call. */
const crashChance = 0.4;
const maxLogLines = 50;
const maxLogLength = 300;

export class Deployment {
  readonly stores = new Map<ComponentState, Database | Objects>();
  /** How often each handler has run during the run. */
  readonly runs = new Map<string, number>();
  readonly log: string[] = [];
  readonly delayed: DelayedMessages;
  /** Is told of each run of a handler. */
  onInvoke: ((invocation: Invocation) => void) | undefined;
  readonly #run: RunState;
  readonly #load: (host: RealmHost) => Exports;
  readonly #random: HandlerRandom;
  /** By caller: how to make the client of each component that it is connected to. */
  readonly #connections = new Map<ComponentState, [name: string, connect: Connect][]>();
  /** A service's are by instance. A queue's are its idle workers, and it starts another if it has none. */
  readonly #processes = new Map<ComponentState, (Process | undefined)[]>();
  readonly #running = new Map<Process, Origin>();

  constructor(
    run: RunState,
    load: (host: RealmHost) => Exports,
    random: HandlerRandom,
    { thirdParties = {} }: Script<object>,
  ) {
    this.#run = run;
    this.#load = load;
    this.#random = random;
    this.delayed = new DelayedMessages(run);
    const connectors = new Map(
      run.components.map((each) => [
        each,
        this.#open(each, thirdParties as Record<string, Record<string, Method>>),
      ]),
    );
    for (const component of run.components) {
      this.#processes.set(component, []);
      this.#connections.set(
        component,
        destinationsOf(component).map((to) => [codeName(to.id), connectors.get(to) as Connect]),
      );
    }
  }

  /** Stops all processes, as a new release does. Their memory is lost. */
  restart(): void {
    const components = new Set([...this.#running.values()].map(({ component }) => component));
    for (const { id } of components)
      this.#run.journal.addEvent(id, 'is restarted, and loses its memory', false);
    this.#stopProcesses();
    this.delayed.resume();
  }

  #stopProcesses(only?: Instance): void {
    for (const [process, { instance }] of this.#running) {
      if ((only ?? instance) !== instance) continue;
      process.isAlive = false;
      this.#running.delete(process);
    }
  }

  /** Runs the handler of a task. A fault has chosen it if `willCrash` is set: it then crashes after one of its calls. */
  invoke(origin: Origin, task: HandlerTask, done: Done, willCrash = false): void {
    const run = this.#run;
    const { component } = origin;
    const { handler } = task;
    const down = encodeFailure('down', component.index);
    if (!component.isQueue && task.causes[0]?.isAbandoned) return done(down);
    const causes = task.causes.length > 0 ? task.causes : [this.#startJob(handler)];
    const processes = this.#processes.get(component) as (Process | undefined)[];
    const index = origin.instance?.index ?? 0;
    let process = component.isQueue ? processes.pop() : processes[index];
    if (!process?.isAlive) process = this.#startProcess(origin, causes);
    if (!component.isQueue) processes[index] = process;
    const invocation: Invocation = new Invocation(run, task, origin, causes, process, (outcome) => {
      if (component.isQueue && !invocation.isKilled) processes.push(process);
      if (typeof outcome === 'number') this.#noteFailure(invocation);
      done(outcome);
    });
    this.onInvoke?.(invocation);
    const crash = (): void => {
      invocation.kill();
      // A worker runs nothing else, so its timers end too.
      if (component.isQueue) process.isAlive = false;
      if (processes[index] === process) processes[index] = undefined;
      invocation.end(down);
    };
    if (willCrash) {
      invocation.onReturn = () => {
        if (component.rng.chance(crashChance)) crash();
      };
    }
    if (run.isLive) this.runs.set(handler, (this.runs.get(handler) ?? 0) + 1);
    const isRepeated = component.isQueue ? task.isRepeated : causes.some((trail) => trail.runs++ > 0);
    if (isRepeated) {
      // The repeat makes its requests suspects, but the step that caused it says more.
      invocation.note('runs again');
      for (const trail of causes) trail.relevance = Math.max(trail.relevance, relevance.repeated);
    }
    const { length } = component.isQueue ? (task.input as unknown[]) : [];
    // Under load, batches are the rule, and so explain nothing.
    const level = run.injector ? relevance.failed : relevance.none;
    if (length > 1) invocation.note(`receives a batch of ${length} messages`, level);
    run.needsMicrotasks = true;
    run.woken.push(invocation);
    this.#callHandler(process, invocation, task).then(
      (reply) => invocation.isDead || (willCrash ? crash() : invocation.end(reply)),
      (error: unknown) => {
        if (invocation.isDead) return;
        if (isProgrammingError(error) || !run.isLive)
          return run.stop(error, causes, handler, invocation.lastLine);
        const failure = failures.get(error as object);
        if (failure === undefined) invocation.note(`throws ${print(error)}`, relevance.failed);
        invocation.end(failure ?? encodeFailure('error', component.index));
      },
    );
  }

  #startJob(handler: string): Trail {
    const trail = new Trail(handler, this.#run.now(), true);
    addStep(trail.sentAt, [trail], { handler, note: 'starts on its schedule' });
    this.#run.journal.jobs.push(trail);
    return trail;
  }

  #noteFailure(invocation: Invocation): void {
    if (invocation.role === 'job') this.#run.journal.failedJobs.push(...invocation.causes);
    else if (invocation.task.isLastAttempt)
      invocation.note('has failed its last attempt, so the queue gives up its messages', relevance.lost);
  }

  async #callHandler(
    { handlers }: Process,
    invocation: Invocation,
    { handler, input, to }: HandlerTask,
  ): Promise<object> {
    const run = handlers[handler];
    if (typeof run !== 'function')
      throw new UsageError(
        `There is no such handler${to.isQueue ? ': a queue’s messages go to the handler with its name' : ''}.`,
      );
    let maxAgeMs = 0;
    const context: Record<string, unknown> = {};
    for (const [name, connect] of this.#connections.get(to) ?? []) context[name] = connect(invocation);
    context['cacheFor'] = (ms: unknown) => {
      maxAgeMs = Number(ms);
      const details = { handler, call: 'cacheFor', args: [maxAgeMs] };
      this.#run.journal.cacheForCalls.push(createStep(this.#run.now(), invocation.causes, details));
    };
    const output: unknown = await run.call(
      handlers,
      copy(input),
      Object.setPrototypeOf(context, unconnected),
    );
    if (invocation.calls === 0 && invocation.role === 'service')
      invocation.note('makes no call, so it has only this instance’s memory');
    return to.isQueue ? {} : { ...measure(output, { ...objectLimit, what: 'The response' }), maxAgeMs };
  }

  #startProcess(origin: Origin, causes: readonly Trail[]): Process {
    const run = this.#run;
    const name = `instance ${(origin.instance?.index ?? 0) + 1} of \`${origin.component.id}\``;
    const process: Process = { name, lastCalls: new Map(), handlers: {}, isAlive: true, running: new Set() };
    this.#running.set(process, origin);
    const guarded = (work: () => void): void => {
      run.needsMicrotasks = true;
      try {
        if (process.isAlive) work();
      } catch (error) {
        run.stop(error, causes);
      }
    };
    const host: RealmHost = {
      now: () => run.now(),
      random: this.#random.random,
      freshRandom: this.#random.freshRandom,
      onCall: (line) => {
        run.line = Number(line);
      },
      log: (text) => {
        const log = truncate(text);
        const { active } = process;
        if (this.log.length < maxLogLines) this.log.push(log);
        if (active) run.journal.addLog(active.causes, { handler: active.handler, line: run.line, log });
      },
      setTimer: (ms, work) => {
        const owner = process.active;
        run.network.setTimer(ms, () => {
          process.active = owner;
          run.woken.push({ mayBeRunning: () => process.isAlive });
          guarded(work);
        });
      },
    };
    guarded(() => (process.handlers = this.#load(host)));
    return process;
  }

  /** Creates the contents of a component, and returns how handlers connect to it. */
  #open(component: ComponentState, thirdParties: Record<string, Record<string, Method>>): Connect {
    const { config, id } = component;
    const { kind } = config;
    if (!hasClient(kind) || kind === 'external') {
      this.#stopProcessesOnCrash(component);
      return (invocation) => thirdPartyClient(component, thirdParties[codeName(id)] ?? {}, invocation);
    }
    switch (kind) {
      case 'database': {
        const db = new Database(component, config.tables ?? {});
        component.contents = db;
        this.stores.set(component, db);
        return (invocation) => createDatabaseClient(new Session(db, invocation));
      }
      case 'cache': {
        const cache = new CacheNodes(component, this.#run.journal);
        component.contents = cache;
        return (invocation) => new CacheClient(cache, invocation);
      }
      case 'object-store': {
        const objects = new Objects(component, this.#run);
        this.stores.set(component, objects);
        return (invocation) => new ObjectClient(objects, invocation);
      }
      case 'queue':
        this.#stopProcessesOnCrash(component);
        return (invocation) => new QueueClient(component, this.delayed, invocation);
    }
  }

  #stopProcessesOnCrash(component: ComponentState): void {
    const { config, id } = component;
    const crashed = (instance: Instance): void => {
      const what = config.kind === 'service' ? `instance ${instance.index + 1} crashes` : 'goes down';
      this.#run.journal.addEvent(id, what, true);
      this.#stopProcesses(instance);
    };
    component.contents = { crashed, merged: mergeMessages };
  }
}

/** It copies the characters, because a slice would keep the whole text in memory. */
function truncate(text: string): string {
  if (text.length <= maxLogLength) return text;
  return [...text.split('', maxLogLength - 1), '…'].join('');
}

const unconnected = explainMissing(
  (name) => `It uses \`${name}\`, but its service or queue is not connected to such a component.`,
);

function thirdPartyClient(
  to: ComponentState,
  methods: Record<string, Method>,
  invocation: Invocation,
): object {
  const client: Record<string, unknown> = {};
  for (const [name, method] of Object.entries(methods)) {
    client[name] = (given: unknown) => {
      const { value: input, kb } = measure(given, { ...objectLimit, what: 'The argument' });
      const requests = invocation.causes.filter(({ isJob }) => !isJob);
      const size = method.size?.(input) ?? 1;
      const serve = (step: Step): Reply => {
        const served = { step, at: invocation.run.now(), isIgnored: false };
        invocation.run.journal.thirdPartyCalls.push(served);
        const output = method.run(input, requests as never, () => {
          served.isIgnored = true;
        });
        const reply = measure(output, objectLimit);
        return served.isIgnored
          ? { ...reply, note: 'is ignored, because its idempotency key is not new' }
          : reply;
      };
      return invocation.call(to, `${codeName(to.id)}.${name}`, [input], async ({ send, step }) => {
        const reply = await send({
          kind: 'store',
          to,
          shard: -1,
          kb,
          isWrite: true,
          size,
          run: () => serve(step),
        });
        return reply.value;
      });
    };
  }
  return client;
}
