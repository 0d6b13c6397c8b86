import { encodeFailure } from '../engine/core/failure.ts';
import type { ComponentState } from '../engine/core/state.ts';
import { CallSite } from './call-sites.ts';
import type { Exports } from './system/realm.ts';
import type { Variation } from './reruns/variation.ts';
import { CallError, describeFailure, failures } from './stores/call-error.ts';
import type { Journal } from './story/journal.ts';
import type { Done, HandlerTask, Network, Origin, Reply, StoreTask, Task } from './task.ts';
import {
  addStep,
  moveStep,
  raiseRelevance,
  relevance,
  unanswered,
  type HandlerAttempt,
  type TrailStep,
  type Trail,
} from './trail.ts';
import { copy, endOf, UsageError } from './values.ts';
import type { WorkMeter } from './work-meter.ts';
import type { FaultKind } from './workload.ts';

/** A fault, the call that it has hit, and when. */
export interface InjectedFault {
  kind: FaultKind;
  step: TrailStep;
  at: number;
  /** Whether the handler was held up after the call's response. */
  holdsResponse: boolean;
}

/** Stands between the handlers and the engine during one history of a search. */
export interface FaultInjector {
  readonly pauseMs: number;
  /** The faults so far, and the steps that a story must show for them. */
  readonly injected: readonly FaultKind[];
  readonly steps: readonly TrailStep[];
  readonly hits: readonly InjectedFault[];
  /** See `World.race`. */
  race(first: () => Promise<unknown>, second?: () => Promise<unknown>): Promise<void>;
  noteClockRead(invocation: Invocation | undefined): void;
  send(invocation: Invocation, step: TrailStep, task: Task, done: Done): void;
}

/** Follows the learner's code while its steps are recorded. It must not change the run. */
export interface HandlerObserver {
  /** Returns the function to call instead of the handler. */
  wrapHandler<F extends object>(invocation: Invocation, handler: F): F;
  /** The same for the function of a transaction, which a retry calls from outside the handler. */
  wrapTransaction<F extends object>(work: F): F;
  onCall(invocation: Invocation, step: TrailStep, result: Promise<unknown>): void;
}

/** What the parts of a run with handlers share. */
export interface RunState {
  readonly components: readonly ComponentState[];
  readonly scanScale: number;
  readonly keyScale: number;
  /** Set in a rerun that explains a failure. */
  readonly variation?: Variation | undefined;
  network: Network;
  /** Set in a search. */
  readonly injector: FaultInjector | undefined;
  readonly observer: HandlerObserver | undefined;
  /** Set once the workload itself has caused a backlog or a collision of random numbers. */
  hasScriptedFault?: boolean;
  /** The IDs that the workload has passed to `needsStage`. */
  neededStages?: Set<string>;
  /** How many runs of handlers have started. */
  attemptCount: number;
  readonly journal: Journal;
  readonly meter: WorkMeter;
  /** False before and after the run, when calls take no time and their cost is not counted. */
  isLive: boolean;
  /** Set when a promise has been settled, so that the code which awaits it runs before the next event. */
  needsMicrotasks: boolean;
  /** The learner's code that the current event has started or resumed. */
  readonly woken: { mayBeRunning(): boolean }[];
  /** The line of the latest method call in the handlers. */
  line: number | undefined;
  readonly sites: Map<string, CallSite>;
  now(): number;
  /** Ends the run because of a mistake in the design. */
  stop(error: unknown, causes: readonly Trail[], handler?: string, line?: number): void;
}

/** One instance of a service, or one worker of a queue, with its own module state. */
export interface Process {
  /** Such as "instance 2 of `api`". */
  readonly name: string;
  /** By handler: the last call that it has made here. */
  readonly lastCalls: Map<string, TrailStep>;
  handlers: Exports;
  isAlive: boolean;
  /** The runs of handlers that have not ended. */
  readonly running: Set<Invocation>;
  /** The run that was started or resumed last, and so the one whose code is executing. */
  active?: Invocation | undefined;
}

/** A call in progress. It may send several tasks, as to several shards. */
export interface ActiveCall {
  site: CallSite | undefined;
  step: TrailStep;
  /** The partitions of a database that it is about, unless it reads all of them. */
  partitions?: StoreTask['partitions'];
  send: (task: Task) => Promise<Reply>;
}

const maxCalls = 10_000;
const never = Object.freeze(new Promise<never>(() => undefined));

/** One run of a handler. Its calls outlive its response, but not its process. */
export class Invocation {
  readonly run: RunState;
  readonly task: HandlerTask;
  readonly handler: string;
  readonly origin: Origin;
  readonly attempt: HandlerAttempt;
  readonly causes: readonly Trail[];
  /** What it has read from each row or cache entry, to notice when it overwrites what it has not seen. */
  readonly seen = new Map<string, unknown>();
  /** Called after each call. A fault may crash the handler then. */
  onReturn: (() => void) | undefined;
  isKilled = false;
  hasEnded = false;
  calls = 0;
  lastLine: number | undefined;
  readonly #process: Process;
  readonly #done: Done;
  #onEnd: (() => void) | undefined;
  #openCalls = 0;
  /** Whether its code has gone on since it ended. */
  #isResumed = false;

  constructor(
    run: RunState,
    task: HandlerTask,
    origin: Origin,
    causes: readonly Trail[],
    process: Process,
    done: Done,
  ) {
    this.run = run;
    this.task = task;
    this.handler = task.handler;
    this.origin = origin;
    this.causes = causes;
    this.#process = process;
    this.#done = done;
    run.attemptCount += 1;
    this.attempt = {
      number: run.attemptCount,
      handler: task.handler,
      input: task.input,
      ending: undefined,
      role: this.role,
      process,
      startedAt: run.now(),
      previousCall: process.lastCalls.get(task.handler),
      calls: [],
      hasSucceeded: false,
    };
    for (const trail of causes) trail.attempts.push(this.attempt);
    process.running.add(this);
    process.active = this;
  }

  get isDead(): boolean {
    return this.isKilled || !this.#process.isAlive;
  }

  get role(): HandlerAttempt['role'] {
    if (!this.task.to.isQueue) return 'service';
    return this.task.causes.length > 0 ? 'worker' : 'job';
  }

  /** False if it is known to have finished, or to wait for a call. */
  mayBeRunning(): boolean {
    return this.#openCalls === 0 && !this.isDead && (!this.hasEnded || this.#isResumed);
  }

  /** Responds, or acknowledges its messages. Only the first outcome counts. */
  end(outcome: Reply | number): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    const output = typeof outcome === 'number' ? undefined : outcome.value;
    this.attempt.ending = { at: this.run.now(), output };
    this.attempt.hasSucceeded = typeof outcome !== 'number';
    this.onReturn = undefined;
    this.run.needsMicrotasks = true;
    this.#process.running.delete(this);
    this.#done(outcome);
    this.#onEnd?.();
  }

  whenEnded(work: () => void): void {
    if (this.hasEnded) work();
    else this.#onEnd = work;
  }

  note(note: string, level: number = relevance.none): TrailStep {
    const details = { handler: this.handler, attempt: this.attempt, note, relevance: level };
    return addStep(this.run.now(), this.causes, details);
  }

  noteFault(note: string, level: number): TrailStep {
    return Object.assign(this.note(note, level), { isFault: true });
  }

  /** Stops the handler. The caller must also fail its request. */
  kill(note = 'crashes'): TrailStep {
    this.isKilled = true;
    return this.noteFault(note, relevance.repeated);
  }

  /** Fails everything that its process is running, and loses the memory and the timers of that process. */
  crashProcess(note: string): TrailStep {
    const step = this.kill(note);
    this.#process.isAlive = false;
    for (const each of this.#process.running) {
      if (each !== this) each.kill('crashes with its process');
      each.end(encodeFailure('down', this.origin.component.index));
    }
    return step;
  }

  /** When what it now writes to a table or an object store expires. */
  expiryIn(store: string, ttlMs: number | undefined): number {
    const { variation, line } = this.run;
    const isIgnored = ttlMs !== undefined && variation?.ignoresTtl?.(store, line);
    return isIgnored ? Infinity : endOf(ttlMs, this.run.now());
  }

  /** Checks a write against what this handler read. `writer` made the value that it replaces. */
  checkRace(id: string, current: unknown, writer: readonly Trail[] | undefined, step: TrailStep): void {
    if (!this.seen.has(id) || this.seen.get(id) === current || writer === this.causes || !writer?.[0]) return;
    step.note = 'overwrites a value that another request wrote after this one had read';
    raiseRelevance(step, relevance.raced);
    for (const trail of this.causes) trail.racedWith ??= writer[0];
    for (const trail of writer) {
      trail.racedWith ??= this.causes[0];
      trail.relevance = relevance.raced;
    }
  }

  /**
   * Makes one call of the API. `args` are copies, for stories. The promise never settles if the handler has crashed.
   */
  call(
    to: ComponentState,
    name: string,
    args: readonly unknown[],
    work: (call: ActiveCall) => Promise<unknown>,
    line = this.run.line,
  ): Promise<never> {
    const { run, handler } = this;
    if (this.isDead) return never;
    if ((this.calls += 1) > maxCalls) {
      run.stop(
        new UsageError('It has made 10,000 calls: look for an endless loop, or use batches.'),
        this.causes,
        handler,
      );
      return never;
    }
    this.lastLine = line;
    this.#openCalls += 1;
    const startedAt = run.now();
    const details = {
      handler,
      line,
      attempt: this.attempt,
      component: to.id,
      callee: to.config.kind,
      call: name,
      args,
      note: unanswered,
    };
    const step = addStep(startedAt, this.causes, details);
    this.attempt.calls.push(step);
    this.#process.lastCalls.set(handler, step);
    const site = run.isLive ? this.#siteOf(to, name, line) : undefined;
    const end = (): boolean => {
      run.needsMicrotasks = true;
      run.woken.push(this);
      this.#process.active = this;
      this.#openCalls -= 1;
      this.#isResumed = this.hasEnded;
      if (site) {
        site.ended += 1;
        site.waitedMs += run.now() - startedAt;
      }
      if (!this.isDead) this.onReturn?.();
      else if (!this.isKilled && !this.hasEnded) this.kill();
      return this.isDead;
    };
    const promise = new Promise<never>((resolve, reject) => {
      const returned = (value: unknown): void => {
        if (step.note === unanswered) step.note = undefined;
        const hasResult = value !== undefined || name.endsWith('.get');
        if (hasResult && !name.endsWith('.transaction')) step.result = { value };
        if (!end()) resolve(copy(value) as never);
      };
      const failed = (error: Error): void => {
        if (step.note === unanswered) step.note = 'throws';
        if (!end()) reject(error);
      };
      work({ site, step, send: (task) => this.#send(task, site, step) }).then(returned, failed);
    });
    // A handler need not await a call.
    promise.catch(() => undefined);
    run.observer?.onCall(this, step, promise);
    return promise;
  }

  #siteOf(to: ComponentState, name: string, line: number | undefined): CallSite {
    const id = `${this.handler} ${name} ${line}`;
    let site = this.run.sites.get(id);
    if (!site)
      this.run.sites.set(id, (site = new CallSite(this.handler, name, this.origin.component, to, line)));
    site.calls += 1;
    return site;
  }

  #send(task: Task, site: CallSite | undefined, step: TrailStep): Promise<Reply> {
    const { run } = this;
    task.site = site;
    if (task.kind === 'store')
      task.onError = (error) => run.stop(error, this.causes, this.handler, step.line);
    return new Promise((resolve, reject) => {
      const done: Done = (outcome) => {
        run.needsMicrotasks = true;
        // A call stays at the moment of its write or its read, unless what it has read never reaches the handler.
        const hasRead = step.reads !== undefined && typeof outcome !== 'number';
        if (!hasRead && !step.writes) moveStep(step, run.now());
        if (typeof outcome !== 'number') {
          if (step.note === unanswered) step.note = undefined;
          step.note ??= outcome.note;
          if (site) site.kb += task.kb + (outcome.kb ?? 0);
          return resolve(outcome);
        }
        step.note = describeFailure(run.components, outcome);
        step.isFault = true;
        raiseRelevance(step, relevance.failed);
        const error = new CallError(`\`${step.call}\` ${step.note}`);
        failures.set(error, outcome);
        reject(error);
      };
      if (run.injector && run.isLive) run.injector.send(this, step, task, done);
      else run.network.send(this.origin, task, done);
    });
  }
}
