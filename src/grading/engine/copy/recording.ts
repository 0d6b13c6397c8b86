import { literal } from '../../../kit/literal.ts';
import { testCase, type ActiveRun, type TestCase } from '../../../kit/test-case.ts';

/**
 * Recorded code refers to imports, steps and callbacks by placeholders, which get their names when a script is
 * written. A literal cannot contain one, because it escapes control characters.
 */
export const placeholder = (id: string): string => `\u0001${id}\u0002`;
export const placeholders = /\u0001([^\u0002]*)\u0002/g;

/** A call or property read that the test made on the code under test, or on one of the kit's simulated devices. */
export interface Step {
  /** The placeholder for its result. */
  readonly ref: string;
  /** The name for a variable that holds its result. */
  readonly name: string;
  /** Undefined if an argument cannot be written as code. */
  readonly code: string | undefined;
  /** If it has no `code`, the code for each object that it was called on or given. */
  objects?: string[];
  /** The time on each clock callback when the step began. */
  readonly times: ReadonlyMap<Callback, unknown>;
  outcome?: { value: unknown } | { error: unknown };
  /** Whether it returned a promise that settled before the next step. */
  isAwaited?: boolean;
  /** Whether it returned an iterator. The outcome is then the list of its items. */
  isSpread?: boolean;
  /** Whether it returned a promise that rejected after a later step had begun. */
  rejectsLater?: boolean;
  /** Set if it was awaited and yielded an HTTP response. */
  response?: RecordedResponse;
}

export interface RecordedResponse {
  readonly status: number;
  readonly headers: readonly (readonly [name: string, value: string | null])[];
  body?: unknown;
}

/** A function that the test passed to the code under test. Its source is hidden; only its calls are recorded. */
export interface Callback {
  readonly ref: string;
  readonly name: string;
  /** Set for a clock, which is read before every step. */
  readonly readTime: (() => unknown) | undefined;
  readonly calls: { args: unknown[]; result: string | undefined }[];
  /** How many of its calls returned the promise of a new `deferred`, which the test settles in a later step. */
  deferreds: number;
  /** The names of the methods that it called on recorded objects. Its stand-in does not repeat those calls. */
  readonly nestedCalls: Set<string>;
}

/** The placeholder for the list of a callback's deferreds. */
export const deferredsOf = ({ ref }: Callback): string => placeholder(`pending ${ref.slice(1, -1)}`);

/** An `expect` that failed. `matcher` includes modifiers, as in `not.toBe`. */
export interface Assertion {
  readonly actual: unknown;
  readonly matcher: string;
  readonly args: readonly unknown[];
}

/** The learner's nodes in one simulation. */
export interface RecordedCluster {
  /** The number of steps before the first node was created. */
  readonly setupSteps: number;
  /** For each node ID, the code that creates the node from `env`. */
  readonly nodes: Map<string, string | undefined>;
  /** The latest result of each expression that inspects a node. */
  readonly queries: Map<string, unknown>;
}

/** A test with more steps is too long to read as code, and would be slow to record. */
export const maxSteps = 1_500;

/** The placeholders of imported values, which outlive a test. */
export const importRefs = new WeakMap<object, string>();

/** A copy of a value as it is now, or the value itself if it cannot be copied. */
export function snapshotOf(value: unknown): unknown {
  try {
    return structuredClone(value);
  } catch {
    return value;
  }
}

/** Everything that one test case did to the code under test. */
export class Recording {
  readonly steps: Step[] = [];
  readonly callbacks: Callback[] = [];
  readonly clusters = new Map<ActiveRun | undefined, RecordedCluster>();
  /** The code for each object or function that has no literal. */
  readonly refs = new WeakMap<object, string>();
  /** For each of the test's functions, the wrapper that records its calls. */
  readonly wrappers = new WeakMap<object, object>();
  /** For each option, the placeholder for the workspace's fake, if it has one. */
  readonly fakes = new Map<string, string | undefined>();
  assertion: Assertion | undefined;

  refOf(value: object): string | undefined {
    return this.refs.get(value) ?? importRefs.get(value);
  }

  /** The code for each recorded object in a value, which itself may have no code. It runs no getter. */
  objectsIn(value: unknown, seen = new Set<unknown>()): string[] {
    if (Object(value) !== value || ArrayBuffer.isView(value) || seen.has(value)) return [];
    seen.add(value);
    const ref = this.refOf(value as object);
    if (ref !== undefined) return [ref];
    if (seen.size > maxSteps) return [];
    const fields = Object.values(Object.getOwnPropertyDescriptors(value));
    return fields.flatMap((field) => this.objectsIn(field.value, seen));
  }

  /** A value as code, or undefined if it cannot be written. */
  codeOf(value: unknown): string | undefined {
    return literal(value, {
      maxValues: 500,
      custom: (object) => this.refOf(object) ?? this.#builtIn(object),
    });
  }

  /** Values as the argument list of a call. */
  argumentsOf(values: readonly unknown[]): string | undefined {
    const codes = values.map((value) => this.codeOf(value));
    return codes.includes(undefined) ? undefined : codes.join(', ');
  }

  addStep(name: string, code: string | undefined): Step {
    const clocks = this.callbacks.filter(({ readTime }) => readTime);
    const times = new Map(clocks.map((clock) => [clock, clock.readTime?.()]));
    const step = { ref: placeholder(`step ${String(this.steps.length)}`), name, code, times };
    this.steps.push(step);
    return step;
  }

  addCallback(name: string, readTime: Callback['readTime']): Callback {
    const callback = {
      ref: placeholder(`callback ${String(this.callbacks.length)}`),
      name,
      readTime,
      calls: [],
      deferreds: 0,
      nestedCalls: new Set<string>(),
    };
    this.callbacks.push(callback);
    return callback;
  }

  #builtIn(value: object): string | undefined {
    if (isGlobalFunction(value)) return value.name;
    if (value instanceof Error && isGlobalFunction(value.constructor))
      return `new ${value.constructor.name}(${literal(value.message) ?? ''})`;
    if (!('asymmetricMatch' in value && 'sample' in value)) return undefined;
    const name = (value as { toString(): string }).toString().replace(/^\w/, (first) => first.toLowerCase());
    const sample = this.codeOf(value.sample);
    return sample && `expect.${name}(${name === 'anything' ? '' : sample})`;
  }
}

/** Whether a value is a built-in function, such as `RangeError` or `String`. */
export const isGlobalFunction = (value: unknown): value is { name: string } =>
  typeof value === 'function' && Reflect.get(globalThis, value.name) === value;

const recordings = new WeakMap<TestCase, Recording>();

/** The recording of the current test, or of the current case of a property. */
export function currentRecording(): Recording {
  const recording = recordings.get(testCase.current) ?? new Recording();
  recordings.set(testCase.current, recording);
  return recording;
}
