import type { StoryLine, StoryLog } from './story-log.ts';
import { print } from './print.ts';

const { apply, get, getOwnPropertyDescriptor, getPrototypeOf, has, set } = Reflect;
const { defineProperty } = Object;
const { then } = Promise.prototype;

/** A method that asks something answers `undefined` when there is nothing; one that commands says nothing. */
const QUERY_METHOD = /^(get|has|is|peek|find|read|first|last|next|at|keys|values|size|length)/;

const logPromise = (line: StoryLine, promise: object, showResult: (result: never) => boolean): void => {
  const call = line.text;
  line.text = `${call} → a promise, pending`;
  void apply(then, promise, [
    (value: never) => (line.text = showResult(value) ? `${call} → a promise of ${print(value)}` : call),
    (error: unknown) => (line.text = `${call} → a promise, rejected with ${print(error)}`),
  ]);
};

/** Tells a call while it happens: the line first, then what happens inside it, then the result. */
export const logCall = <T>(
  log: StoryLog,
  text: string,
  showResult: (result: T) => boolean,
  run: () => T,
): T => {
  const line = log.add(text);
  try {
    const result = log.nested(run);
    if (result instanceof Promise) logPromise(line, result, showResult);
    else if (showResult(result)) line.text += ` → ${print(result)}`;
    return result;
  } catch (error) {
    line.text += ` threw ${print(error)}`;
    throw error;
  }
};

const printAll = (args: readonly unknown[]): string => args.map(print).join(', ');

/** `name(…)` as a line. */
export const formatCall = (name: string, args: readonly unknown[]): string => `${name}(${printAll(args)})`;

const findProperty = (target: object, key: string): PropertyDescriptor | undefined => {
  for (let at: object | null = target; at; at = getPrototypeOf(at)) {
    const property = getOwnPropertyDescriptor(at, key);
    if (property) return property;
  }
  return undefined;
};

/** A Proxy may not disguise a property that is fixed on the target itself (on its prototype it may be). */
const isImmutable = (target: object, key: string): boolean => {
  const own = getOwnPropertyDescriptor(target, key);
  return own !== undefined && !own.configurable && !own.writable;
};

/**
 * A stand-in for `target` that tells the log of every call and read made through it. Methods run on the real
 * target, so `#private` members work and what the target does to itself is not told.
 */
export const watch = <T extends object>(log: StoryLog, name: string, target: T): T => {
  const method = (key: string, body: (...args: never[]) => unknown) => {
    const wrapper = (...args: unknown[]): unknown => {
      const showResult = (result: unknown) =>
        result !== target && (result !== undefined || QUERY_METHOD.test(key));
      const result = logCall(log, formatCall(`${name}.${key}`, args), showResult, () =>
        apply(body, target, args),
      );
      return result === target ? proxy : result;
    };
    return defineProperty(wrapper, 'name', { value: `${name}.${key}` });
  };
  /** To name a function is slow, and a story may call one thousands of times. */
  const wrappers = new Map<string, { body: unknown; wrapper: unknown }>();
  const read = (key: string): unknown => {
    const property = findProperty(target, key);
    if (!property || isImmutable(target, key)) return get(target, key, target);
    const value: unknown = property.value;
    if (typeof value === 'function') {
      if (wrappers.get(key)?.body !== value)
        wrappers.set(key, { body: value, wrapper: method(key, value as () => unknown) });
      return wrappers.get(key)?.wrapper;
    }
    return logCall(
      log,
      `${name}.${key}`,
      () => true,
      () => get(target, key, target),
    );
  };
  const proxy = new Proxy(target, {
    get: (_, key) => (typeof key === 'string' && has(target, key) ? read(key) : get(target, key, target)),
    set: (_, key, value) => set(target, key, value, target),
  });
  return proxy;
};
