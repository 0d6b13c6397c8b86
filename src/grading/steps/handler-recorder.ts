/** Records one run of a design's handler, in the sandbox. `src/lab/handlers/stepping/` says which, and how it ends. */
import type { RecordedStep, StoreCall } from '../../shared/domain/steps/recording.ts';
import type { StepTarget } from '../../shared/domain/steps/attempt-recorder.ts';
import { summarise } from './javascript/heap.ts';
import { labels } from './javascript/inspect.ts';
import { isPromise } from './javascript/promises.ts';
import { createTracer, onEmptyStack, runningFrame } from './javascript/tracer.ts';
import { tracerName, type StepsResult } from './job.ts';
import type { Snapshot, TracedCall } from './language.ts';
import { CallLog, StepLog } from './step-log.ts';

const quota = 2_000;
/** The steps that are recorded whatever the quota, on each side of the requested store call. */
const stepsNearTarget = 150;
/** The store calls that are listed on each side of the requested one, or before the last. */
const listedCalls = 150;
/** A handler that is known not to end is stopped after this many steps. */
const endlessSteps = 100_000;

/** What a function has returned or thrown, as text. */
interface Settlement {
  outcome: string;
  hasThrown: boolean;
}

export class HandlerRecorder {
  /** The globals that instrumented handlers need. */
  readonly globals: object;
  settlement: Settlement | undefined;
  lastLine: number | undefined;
  /** The number of steps after which it has stopped an endless handler. */
  stoppedAfter: number | undefined;
  readonly #target: StepTarget;
  readonly #log = new StepLog();
  readonly #callLog: CallLog;
  readonly #storeCalls: StoreCall[] = [];
  /** The index of each frame's latest recorded step, and of the handler's latest step if that was recorded. */
  readonly #positions = new Map<number | undefined, number>();
  #position: number | undefined;
  #input = '';
  #isStarting = false;
  #stepCount = 0;
  #stepsSinceCall = 0;

  constructor(target: StepTarget) {
    this.#target = target;
    const stopAfter = target.isEndless ? endlessSteps : undefined;
    this.#callLog = new CallLog(
      this.#log,
      { text: target.attempt.handler, number: 0 },
      { id: 0, quota },
      stopAfter,
    );
    // `start` sees the handler's input and outcome itself, even if they are destructured or promised.
    const ignore = (): void => undefined;
    const call: TracedCall = {
      isRecorded: true,
      needsSteps: true,
      step: (...step) => this.#wants(...step),
      record: (snapshot) => this.#record(snapshot),
      describe: ignore,
      end: ignore,
      settle: ignore,
    };
    const tracer = createTracer({ beginCall: () => (this.#isStarting ? call : undefined), print: ignore });
    this.globals = { [tracerName]: tracer };
  }

  get hasSteps(): boolean {
    return this.#log.steps.length > 0;
  }

  /** Calls the handler to record. */
  start(handler: () => unknown, input: unknown): unknown {
    this.#input = summarise(input);
    try {
      const result = this.#run(handler, true);
      whenSettled(result, (settlement) => (this.settlement = settlement));
      return result;
    } catch (error) {
      this.settlement = { outcome: summarise(error), hasThrown: true };
      throw error;
    }
  }

  /** Runs other code of the learner's, which a call of the recorded handler may start at once. */
  runOther<T>(work: () => T): T {
    return this.#run(work, false);
  }

  /** Makes a callback a part of the handler that is running. */
  bind<T>(callback: T): T {
    return runningFrame()?.bind(callback) ?? callback;
  }

  /** Shows this text instead of the object's contents. */
  label(object: object, text: string): void {
    labels.set(object, text);
  }

  print(values: readonly unknown[]): void {
    if (!runningFrame()?.isRecorded) return;
    const texts = values.map((value) => (typeof value === 'string' ? value : summarise(value)));
    this.#callLog.print(texts.join(' '));
  }

  /** The returned call gets its outcome when `result` settles. */
  addCall(
    name: string,
    args: readonly unknown[],
    line: number | undefined,
    result: Promise<unknown>,
  ): StoreCall {
    const frame = runningFrame();
    if (this.#storeCalls.length === this.#target.call) frame?.recordLine();
    const ownStep = frame?.isLineRecorded ? this.#positions.get(frame.id) : undefined;
    const text = `${name}(${args.map((value) => summarise(value)).join(', ')})`;
    // A commit has no frame: it follows the return of the transaction's function.
    const call = { text, number: this.#storeCalls.length, line, step: frame ? ownStep : this.#position };
    this.#storeCalls.push(call);
    this.#stepsSinceCall = 0;
    whenSettled(result, (settlement) => Object.assign(call, settlement));
    return call;
  }

  /** The recording as JSON. */
  finish(ending: string): string {
    const { steps, calls } = this.#log;
    const storeCallCount = this.#storeCalls.length;
    const centre = this.#target.call ?? storeCallCount;
    const storeCalls = this.#storeCalls.filter(({ number }) => Math.abs(number - centre) <= listedCalls);
    const isStopped = this.stoppedAfter !== undefined;
    const value = isStopped ? undefined : this.settlement?.outcome;
    const handler = { input: this.#input, storeCalls, storeCallCount, ending: { text: ending, value } };
    return JSON.stringify({
      recording: { steps, calls, callCount: 1, handler, isStopped },
    } satisfies StepsResult);
  }

  #run<T>(work: () => T, isRecorded: boolean): T {
    const wasStarting = this.#isStarting;
    this.#isStarting = isRecorded;
    try {
      return onEmptyStack(work);
    } finally {
      this.#isStarting = wasStarting;
    }
  }

  #wants(kind: RecordedStep['kind'], file: string, line: number, isLast: boolean): boolean {
    const { attempt, call = attempt.callCount, isEndless } = this.#target;
    if (isEndless && this.#stepCount === endlessSteps) {
      this.stoppedAfter = endlessSteps;
      // Each further line throws too, so no `catch` can continue the loop.
      if (kind === 'line') throw new Error('The handler was stopped.');
      return false;
    }
    this.#stepCount += 1;
    this.#stepsSinceCall += 1;
    this.#position = undefined;
    if (kind === 'line') this.lastLine = line;
    const isNearTarget =
      [call, call + 1].includes(this.#storeCalls.length) && this.#stepsSinceCall <= stepsNearTarget;
    return this.#callLog.wants(this.#stepCount, kind, file, line, isLast || isNearTarget);
  }

  #record(snapshot: Snapshot): void {
    this.#position = this.#log.steps.length;
    this.#positions.set(snapshot.stack.at(-1)?.id, this.#position);
    this.#callLog.record(snapshot);
  }
}

/** The simulator handles these promises' rejections anyway, and one more reaction does not reorder the others. */
function whenSettled(result: unknown, note: (settlement: Settlement) => void): void {
  const fulfil = (value: unknown): void => note({ outcome: summarise(value), hasThrown: false });
  const reject = (error: unknown): void => note({ outcome: summarise(error), hasThrown: true });
  if (isPromise(result)) void result.then(fulfil, reject);
  else fulfil(result);
}
