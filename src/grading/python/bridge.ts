/**
 * The suites' side of the bridge to Python, whose other side is `lockstep_bridge/values.py` and `calls.py`. Calls cross as JSON.
 * Data is copied. Everything else stays where it is, and crosses as a numbered handle.
 */
import { toError } from './exceptions.ts';
import { standInClass, type Shape } from './members.ts';

/** A JSON primitive, an array, or a tagged value: an object with one key. */
type Wire = unknown;
type Callable = (...args: unknown[]) => unknown;

/** Whether the call threw, its result, the handles that Python has dropped, and its arguments if it changed them. */
type Reply = [threw: boolean, result: Wire, released: number[], changed?: Wire[]];

const isPlain = (value: object): boolean =>
  [Object.prototype, null].includes(Object.getPrototypeOf(value) as object) &&
  Object.keys(value).every((key) => 'value' in (Object.getOwnPropertyDescriptor(value, key) ?? {}));

/** Copies the changes that Python made to its copy of an argument. */
function writeBack(target: unknown, source: unknown): unknown {
  if (typeof target !== 'object' || typeof source !== 'object' || !target || !source) return source;
  if (target === source || Array.isArray(target) !== Array.isArray(source)) return source;
  const [to, from] = [target, source] as [Record<string, unknown>, object];
  for (const [key, value] of Object.entries(from)) {
    const merged = writeBack(to[key], value);
    if (!Object.is(merged, to[key])) to[key] = merged;
  }
  if (Array.isArray(to) && Array.isArray(from) && to.length !== from.length) to.length = from.length;
  return target;
}

export class Bridge {
  readonly #send: (request: string) => string;
  /** The values that Python holds, with the number of its references to each. */
  readonly #held = new Map<number, { value: unknown; references: number }>();
  readonly #handles = new Map<unknown, number>();
  #lastHandle = 0;
  /** The handles of the Python objects behind their stand-ins. */
  readonly #remote = new WeakMap<object, number>();
  readonly #dropped: number[] = [];
  readonly #registry = new FinalizationRegistry((handle: number) => this.#dropped.push(handle));
  readonly #classes = new Map<string, new () => object>();

  constructor(send: (request: string) => string) {
    this.#send = send;
  }

  /** Calls a function of `lockstep_bridge/session.py`. */
  control(name: string, ...args: unknown[]): unknown {
    return this.#call(0, name, args);
  }

  valueOf(handle: number): unknown {
    return this.#held.get(handle)?.value;
  }

  /** Answers Python's call of a function, or its read of a property if `args` is a name. */
  answer(request: string): string {
    const [handle, owner, args, released] = JSON.parse(request) as [number, number, Wire, number[]];
    const [target, receiver, values] = [this.valueOf(handle), this.valueOf(owner), this.#decode(args)];
    this.#release(released);
    try {
      const result: unknown =
        typeof values === 'string'
          ? Reflect.get(target as object, values)
          : Reflect.apply(target as Callable, receiver, values as unknown[]);
      return JSON.stringify([false, this.#encode(result)]);
    } catch (error) {
      const [name, message] = error instanceof Error ? [error.name, error.message] : ['', typeof error];
      return JSON.stringify([true, [this.#hold(error), name, message]]);
    }
  }

  /** Calls a method, the object itself if `name` is empty, or reads an attribute if there are no `args`. */
  #call(handle: number, name: string, args?: unknown[]): unknown {
    // An omitted argument selects Python's default, as `undefined` does here.
    const given = args?.length ? args.findLastIndex((value) => value !== undefined) + 1 : 0;
    const request = [handle, name, args ? this.#encode(args) : null, given, this.#dropped.splice(0)];
    const [threw, wire, released, changed] = JSON.parse(this.#send(JSON.stringify(request))) as Reply;
    const [result, after] = [this.#decode(wire), changed && this.#decode(changed)];
    this.#release(released);
    if (after) writeBack(args, after);
    if (threw) throw result;
    return result;
  }

  #hold(value: unknown): number {
    const handle = this.#handles.get(value) ?? ++this.#lastHandle;
    const entry = this.#held.get(handle);
    if (entry) entry.references += 1;
    else this.#held.set(handle, { value, references: 1 });
    this.#handles.set(value, handle);
    return handle;
  }

  #release(handles: number[]): void {
    for (const handle of handles) {
      const entry = this.#held.get(handle);
      if (!entry || --entry.references > 0) continue;
      this.#held.delete(handle);
      this.#handles.delete(entry.value);
    }
  }

  /** `parents` are the enclosing containers. One that contains itself crosses as a handle. */
  #encode(value: unknown, parents: unknown[] = []): Wire {
    if (value === undefined || value === null) return null;
    if (typeof value === 'string' || typeof value === 'boolean') return value;
    if (typeof value === 'number') return Number.isFinite(value) ? value : { float: String(value) };
    if (typeof value === 'bigint') return { int: String(value) };
    const remote = this.#remote.get(value);
    if (remote !== undefined) return { own: remote };
    if (typeof value === 'function') return { function: this.#hold(value) };
    if (typeof value === 'symbol' || parents.includes(value)) return { object: this.#hold(value) };
    const path = parents.concat([value]);
    const each = (items: Iterable<unknown>): Wire[] => [...items].map((item) => this.#encode(item, path));
    if (Array.isArray(value)) return each(value);
    if (value instanceof Promise) return { promise: this.#hold(value) };
    if (value instanceof Uint8Array) return { bytes: this.#hold(value) };
    if (value instanceof Map) return { map: each(value) };
    if (value instanceof Set) return { set: each(value) };
    if (!isPlain(value)) return { object: this.#hold(value) };
    return { plain: [this.#hold(value), Object.keys(value), each(Object.values(value))] };
  }

  #decode(wire: Wire): unknown {
    if (typeof wire !== 'object') return wire;
    if (wire === null) return undefined;
    if (Array.isArray(wire)) return wire.map((item) => this.#decode(item));
    const [[tag, content]] = Object.entries(wire) as [[string, never]];
    const items = (): [string, unknown][] => this.#decode(content) as [string, unknown][];
    if (tag === 'own') return this.valueOf(content);
    if (tag === 'plain') return Object.fromEntries(items());
    if (tag === 'map') return new Map(items());
    if (tag === 'set') return new Set(items());
    if (tag === 'float') return Number(content);
    if (tag === 'null') return null;
    if (tag === 'error') return toError(content);
    if (tag === 'bytes') return Uint8Array.from(content);
    const [handle, shape] = content as [number, Shape];
    if (tag === 'object') return this.#standIn(handle, new (this.#classOf(shape))());
    const call = (...args: unknown[]): unknown => this.#call(handle, '', args);
    // Not an arrow function, because a suite calls a Python class with `new`.
    const standIn = this.#standIn(handle, function (...args: unknown[]) {
      return call(...args);
    });
    if (tag === 'awaitable') return new Promise(standIn);
    return Object.defineProperty(standIn, 'name', { value: shape[0] });
  }

  #standIn<T extends object>(handle: number, standIn: T): T {
    this.#remote.set(standIn, handle);
    this.#registry.register(standIn, handle);
    return standIn;
  }

  #classOf(shape: Shape): new () => object {
    const known = this.#classes.get(JSON.stringify(shape));
    if (known) return known;
    const Class = standInClass(shape, (self, member, args) =>
      this.#call(this.#remote.get(self) ?? -1, member, args),
    );
    this.#classes.set(JSON.stringify(shape), Class);
    return Class;
  }
}
