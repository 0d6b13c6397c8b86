/** The functions that instrumented code calls: see `instrument.ts`. */
import type { RecordedStep } from '../../../shared/domain/steps/recording.ts';
import { snapshotLimits, type Snapshot, type StepRecorder, type TracedCall } from '../language.ts';
import { frameKinds, type FrameKind } from './frame-kinds.ts';
import { refuseWhileReading } from './guard.ts';
import { HeapReader, summarise } from './heap.ts';
import { classNameOf } from './inspect.ts';
import { isPromise, settlementOf, settleWith, type Completion, type PromiseSource } from './promises.ts';
import { readStack, type CodePlace, type Scope } from './stack.ts';
import type { PromiseOrigin } from './syntax.ts';

type Methods = Partial<Record<string | symbol, (...args: unknown[]) => unknown>>;

/** Deeper frames have no steps, because a snapshot there could itself overflow the stack. */
const maxDepth = 500;

/** The innermost running frame. */
let top: TracedFrame | undefined;
let frameCount = 0;
/** The call that registered the callback which is starting. */
let continued: { call: TracedCall; origin: CodePlace | undefined } | undefined;
/** How often code has started or resumed on an empty stack: in all, and up to each call's latest snapshot. */
let turn = 0;
const turns = new WeakMap<TracedCall, number>();
/** The call that has begun with fields or a default value, and that the function of this name continues. */
let prepared: { name: string; call: TracedCall | undefined } | undefined;
/** The recorded calls that have returned a promise whose outcome is not known yet. */
const promised = new Map<TracedCall, unknown>();

/** Notes a function's result or error, which may settle the promise of a call. */
function complete(completion: Completion, outcome: Completion): void {
  Object.assign(completion, outcome);
  for (const [call, promise] of promised) {
    const settlement = settlementOf(promise);
    if (!settlement) continue;
    promised.delete(call);
    call.settle(summarise('value' in settlement ? settlement.value : promise));
  }
}

function beginCall(recorder: StepRecorder, name: string, kind: FrameKind): TracedCall | undefined {
  const before = prepared;
  prepared = undefined;
  // Fields come first. If they come again, the constructor has failed to destructure its arguments.
  return before?.name === name && kind !== 'fields' ? before.call : recorder.beginCall(name);
}

/** The package that instrumented code imports. */
export const createTracer = (recorder: StepRecorder): object => ({
  enter(name: string, file: string, line: number, kind: FrameKind): TracedFrame {
    refuseWhileReading();
    return new TracedFrame(
      name,
      file,
      line,
      kind,
      top || continued ? undefined : beginCall(recorder, name, kind),
    );
  },
  runningFrame,
});

export const runningFrame = (): TracedFrame | undefined => top;

/** Runs `work` as if none of the learner's functions were running. */
export function onEmptyStack<T>(work: () => T): T {
  const before = { top, continued };
  top = continued = undefined;
  try {
    return work();
  } finally {
    ({ top, continued } = before);
  }
}

/** One invocation of a function. */
class TracedFrame {
  isRecorded = false;
  readonly needsText: boolean;
  readonly id = ++frameCount;
  /** Whether its current line has a snapshot. */
  isLineRecorded = false;
  readonly #name: string;
  readonly #file: string;
  readonly #kind: FrameKind;
  /** The call that began with this frame, if any. */
  readonly #ownCall: TracedCall | undefined;
  /** The call that its steps belong to. A generator's is that of the frame which resumed it. */
  #call: TracedCall | undefined;
  #caller: TracedFrame | undefined;
  readonly #origin: CodePlace | undefined;
  #depth = 0;
  #isRunning = false;
  #line: number;
  #scope: Scope = false;
  /** The scope of its latest snapshot. */
  #recordedScope: Scope = false;
  #exit: 'return' | 'throw' = 'return';
  #result: unknown;
  readonly #completion: Completion = {};
  /** What it is awaiting. */
  #operand: unknown;
  /** Its latest argument to `Promise.reject`. */
  #reason: unknown;
  /** In a recorded call: the function that the current statement called last, and the latest promise callback. */
  #callee: TracedFrame | undefined;
  #callback: Completion = {};

  constructor(name: string, file: string, line: number, kind: FrameKind, call: TracedCall | undefined) {
    this.#name = name;
    this.#file = file;
    this.#line = line;
    this.#kind = kind;
    this.#ownCall = call;
    this.#call = call ?? continued?.call;
    this.#origin = top?.isRecorded ? top.#place() : continued?.origin;
    this.needsText = call?.isRecorded === true;
    if (top?.isRecorded) top.#callee = this;
    this.#enterStack();
  }

  print(args: Iterable<unknown>): string[] {
    return [...args].slice(0, snapshotLimits.entries).map((value) => summarise(value));
  }

  describe(receiver: unknown, list: string[]): void {
    const owner = classNameOf(receiver).replace(/^[A-Z]+(?![a-z])|^./, (start) => start.toLowerCase());
    const callee = owner === '' ? this.#name : `${owner}.${this.#name}`;
    const prefix = frameKinds[this.#kind].constructs ? 'new ' : '';
    this.#ownCall?.describe(this.#kind === 'getter' ? callee : `${prefix}${callee}(${list.join(', ')})`);
  }

  /** A line is about to run. */
  step(line: number, scope: Scope): void {
    // A rejected `await` continues without `resume`.
    this.#enterStack();
    this.#line = line;
    this.#scope = scope;
    this.#callee = undefined;
    this.#report('line', false);
  }

  /** Records its current line after all, if that was left out. */
  recordLine(): void {
    if (!this.isLineRecorded) this.#call?.record(this.#snapshot('line', this.#call));
    this.isLineRecorded = true;
  }

  /** The function has reached its closing brace. */
  end(line: number, scope: Scope): void {
    this.#line = line;
    this.#scope = scope;
    this.#result = undefined;
  }

  result<T>(value: T, origin?: PromiseOrigin): T {
    this.#result = value;
    return origin ? this.produced(value, origin) : value;
  }

  /** Notes where the result of a call comes from, in case it is a promise. */
  produced<T>(value: T, origin: PromiseOrigin): T {
    if (!this.isRecorded) return value;
    const callee = this.#callee;
    const sources: PromiseSource[] = origin.hasCallback ? [{ completion: this.#callback }] : [];
    if (origin.isRejection) sources.push({ completion: { error: this.#reason } });
    // A function that is not asynchronous has returned this very promise.
    if (callee && callee.#name === origin.callee && callee.#result !== value)
      sources.push({ completion: callee.#completion, isCaught: origin.hasCallback });
    if (sources.length > 0) settleWith(value, sources);
    return value;
  }

  /** Notes the argument of `Promise.reject`. */
  reason<T>(error: T): T {
    if (this.isRecorded) this.#reason = error;
    return error;
  }

  /** An error leaves a `try` block or the function. If the frame was suspended, what it awaited has rejected. */
  interrupt(error: unknown): void {
    // A generator's caller can throw any error into it.
    if (this.#isRunning || this.#kind === 'generator') return;
    settleWith(this.#operand, [{ completion: { error } }]);
  }

  fail(error: unknown): void {
    this.interrupt(error);
    this.#exit = 'throw';
    this.#result = error;
  }

  leave(): void {
    this.#enterStack();
    const call = this.#ownCall;
    if (frameKinds[this.#kind].isPrelude && this.#exit === 'return') {
      this.#report('return', false);
      if (call) prepared = { name: this.#name, call };
      // The function follows without a wait.
      if (!this.#caller && this.#call) turns.delete(this.#call);
      return this.#exitStack();
    }
    this.#report(this.#exit, call !== undefined && call === this.#call);
    call?.end(this.#exit, call.isRecorded ? this.#outcome() : undefined);
    if (this.isRecorded && this.#exit === 'return') {
      if (call && isPromise(this.#result)) promised.set(call, this.#result);
      complete(this.#completion, { value: this.#result });
    } else if (this.isRecorded) complete(this.#completion, { error: this.#result });
    this.#exitStack();
  }

  /** Whether it ends with a value that is worth showing. The caller of a constructor or generator never gets `undefined`. */
  get #hasResult(): boolean {
    return (
      this.#exit === 'throw' ||
      this.#result !== undefined ||
      this.#kind === 'function' ||
      this.#kind === 'getter'
    );
  }

  #outcome(): string | undefined {
    if (this.#kind === 'generator' && this.#exit === 'return') return 'Generator {…}';
    return this.#hasResult ? summarise(this.#result) : undefined;
  }

  /** The function is about to be suspended by `await` or `yield`. */
  pause<T>(value: T): T {
    if (this.#isRunning) this.#report('pause', false);
    this.#exitStack();
    this.#operand = value;
    return value;
  }

  #exitStack(): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    top = this.#caller;
    if (!top) this.#call?.setRunning?.(false);
  }

  /** Resumes with the result of an `await`. */
  awaited<T>(value: T): T {
    settleWith(this.#operand, [{ completion: { value } }]);
    return this.resume(value);
  }

  resume<T>(value: T): T {
    this.#enterStack();
    this.#report('resume', false);
    return value;
  }

  #enterStack(): void {
    if (!this.#isRunning) {
      this.#isRunning = true;
      this.#caller = top;
      this.#depth = top ? top.#depth + 1 : 0;
      if (top) this.#call = top.#call;
      else turn += 1;
      if (!top) this.#call?.setRunning?.(true);
      this.isRecorded = this.#call?.isRecorded === true;
    }
    // oxlint-disable-next-line no-this-alias -- this also drops the frames that a stack overflow kept from leaving
    top = this;
  }

  /** Wraps a promise's callback, so that it continues this call, as the code after an `await` does. */
  continuing(callback: unknown): unknown {
    this.#callback = {};
    return this.bind(callback, this.#callback);
  }

  /** Makes a callback continue this call, whoever runs it. */
  bind<T>(callback: T, completion?: Completion): T {
    const call = this.#call;
    if (typeof callback !== 'function' || !call) return callback;
    const origin = this.isRecorded ? this.#place() : undefined;
    return new Proxy(callback, {
      apply(_, receiver, args): unknown {
        const before = continued;
        continued = { call, origin };
        try {
          const result: unknown = Reflect.apply(callback, receiver, args);
          if (completion && call.isRecorded) complete(completion, { value: result });
          return result;
        } catch (error) {
          if (completion && call.isRecorded) complete(completion, { error });
          throw error;
        } finally {
          continued = before;
        }
      },
    });
  }

  /** Wraps the operand of `yield*` or `for await`, which suspend the frame after each call of its iterator. */
  delegate(iterable: Methods): Methods {
    const wrapper: Methods = {};
    for (const key of [Symbol.asyncIterator, Symbol.iterator]) {
      const open = iterable[key];
      if (open) wrapper[key] = () => this.#pausingIterator(open.call(iterable) as Methods);
    }
    return wrapper;
  }

  #pausingIterator(iterator: Methods): Methods {
    const wrapper: Methods = {};
    for (const key of ['next', 'throw', 'return']) {
      const method = iterator[key];
      if (!method) continue;
      wrapper[key] = (...args) => {
        this.#enterStack();
        try {
          return method.apply(iterator, args);
        } finally {
          this.pause(undefined);
        }
      };
    }
    return wrapper;
  }

  #report(kind: RecordedStep['kind'], isLast: boolean): void {
    const call = this.#call;
    if (!call?.needsSteps || this.#depth > maxDepth) return;
    this.isLineRecorded = call.step(kind, this.#file, this.#line, isLast);
    if (this.isLineRecorded) call.record(this.#snapshot(kind, call));
  }

  #snapshot(kind: RecordedStep['kind'], call: TracedCall): Snapshot {
    const heap = new HeapReader();
    const isExit = kind === 'return' || kind === 'throw';
    const result = isExit && this.#hasResult ? heap.add(this.#result) : undefined;
    const running = [this.#place()];
    for (let frame = this.#caller; frame; frame = frame.#caller) running.push(frame.#place());
    const hasWaited = (turns.get(call) ?? turn) !== turn;
    turns.set(call, turn);
    const frames = readStack(running, heap, this.#recordedScope);
    this.#recordedScope = this.#scope;
    return {
      kind,
      ...frames,
      result,
      objects: heap.read(),
      isAfterWait: hasWaited || undefined,
    };
  }

  #place(): CodePlace {
    return {
      id: this.id,
      name: this.#name + (frameKinds[this.#kind].suffix ?? ''),
      file: this.#file,
      line: this.#line,
      scope: this.#scope,
      origin: this.#origin,
    };
  }
}
