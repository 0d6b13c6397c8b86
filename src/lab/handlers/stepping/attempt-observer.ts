/** Connects the recorder to a simulation, and picks one run of a handler out of it. */
import type { HandlerObserver, Invocation } from '../invocation.ts';
import type { TrailStep } from '../trail.ts';
import type { HandlerRecorder } from '../../../grading/steps/handler-recorder.ts';

type Callable = (...args: unknown[]) => unknown;

export class AttemptObserver implements HandlerObserver {
  /** Set once the chosen run has started. */
  invocation: Invocation | undefined;
  readonly #recorder: HandlerRecorder;
  readonly #number: number;

  constructor(recorder: HandlerRecorder, number: number) {
    this.#recorder = recorder;
    this.#number = number;
  }

  /** Lets the recorder follow a process's timers and its output. */
  extendGlobals(globals: object): object {
    const recorder = this.#recorder;
    const given = globals as Record<'setTimeout' | 'queueMicrotask', Callable> & {
      console: Record<string, Callable>;
    };
    for (const name of ['setTimeout', 'queueMicrotask'] as const) {
      const schedule = given[name];
      given[name] = (callback, ...rest) => schedule(recorder.bind(callback), ...rest);
    }
    for (const [name, write] of Object.entries(given.console)) {
      given.console[name] = (...values) => {
        recorder.print(values);
        return write(...values);
      };
    }
    recorder.label(globals, 'globalThis');
    return Object.assign(globals, recorder.globals);
  }

  wrapHandler<F extends object>(invocation: Invocation, handler: F): F {
    const apply = (_: F, receiver: unknown, args: [input: unknown, context: object]): unknown => {
      const [input, context] = args;
      // Another request's clients can reach the recorded one through a variable of the module.
      for (const [name, client] of Object.entries(context)) this.#hide(client as object, name);
      const call = (): unknown => Reflect.apply(handler as Callable, receiver, args);
      if (invocation.attempt.number !== this.#number) return this.#recorder.runOther(call);
      this.invocation = invocation;
      return this.#recorder.start(call, input);
    };
    return new Proxy(handler, { apply });
  }

  wrapTransaction<F extends object>(work: F): F {
    const bound = this.#recorder.bind(work) as Callable;
    const run = (client: object): unknown => {
      this.#hide(client, 'transaction');
      return bound(client);
    };
    return run as F;
  }

  onCall(invocation: Invocation, step: TrailStep, result: Promise<unknown>): void {
    if (invocation !== this.invocation) return;
    const { call: name = '', args = [], line } = step;
    // A client passes on the options that the handler has left out.
    const given = args.slice(0, args.findLastIndex((value) => value !== undefined) + 1);
    const call = this.#recorder.addCall(name, given, line, result);
    if (step.callee !== 'database' || !name.endsWith('.transaction')) return;
    // The handler never sees this call's own result.
    call.text = `end of ${name}`;
    const describe = (isCommitted: unknown): void => {
      call.outcome = isCommitted ? 'committed' : 'conflict';
    };
    void result.then(describe, () => undefined);
  }

  /** Hides the insides of a client, and of its tables or methods. */
  #hide(client: object, name: string): void {
    this.#recorder.label(client, `<${name}>`);
    for (const [key, member] of Object.entries(client))
      if (Object(member) === member) this.#recorder.label(member as object, `<${name}.${key}>`);
  }
}
