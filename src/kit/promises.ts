import { taskWaiter } from './next-task.ts';
import { print } from './print.ts';

const { apply } = Reflect;
const { then } = Promise.prototype;

/** A promise that someone else decides. */
export interface Deferred<T> {
  promise: Promise<T>;
  resolve: (value: T) => void;
  reject: (error: unknown) => void;
}

/** A promise with its two ends: the test says when, and how, the work behind it ends. */
export const deferred = <T>(): Deferred<T> => {
  let resolve!: Deferred<T>['resolve'];
  let reject!: Deferred<T>['reject'];
  const promise = new Promise<T>((resolvePromise, rejectPromise) => {
    resolve = resolvePromise;
    reject = rejectPromise;
  });
  return { promise, resolve, reject };
};

/** Lets everything that can go on without waiting go on: 50 turns of the microtask queue, and no timer. */
export const settle = async (): Promise<void> => {
  for (let tick = 0; tick < 50; tick++) await Promise.resolve();
};

/** What has become of a promise, as plain data. */
export type Outcome<T> =
  { state: 'pending' } | { state: 'resolved'; value: T } | { state: 'rejected'; error: unknown };

/** What becomes of a promise once everything has settled; a promise that waits for ever is `pending`, not a hang. */
export const outcome = async <T>(promise: Promise<T>): Promise<Outcome<T>> => {
  let result: Outcome<T> = { state: 'pending' };
  apply(then, Promise.resolve(promise), [
    (value: T) => (result = { state: 'resolved', value }),
    (error: unknown) => (result = { state: 'rejected', error }),
  ]);
  await settle();
  return result;
};

type Listen = (event: string, listener: (event: unknown) => void) => void;
interface Host {
  addEventListener?: Listen;
  removeEventListener?: Listen;
  process?: { on?: Listen; off?: Listen };
  setImmediate?: (done: () => void) => void;
}

/** Where a host tells of rejections that nobody handled: Node's `process`, or a window's or Worker's global. */
const host = globalThis as Host;
const { process, setImmediate } = host;
const [event, on, off] = process?.on
  ? ['unhandledRejection', process.on.bind(process), process.off?.bind(process)]
  : ['unhandledrejection', host.addEventListener?.bind(host), host.removeEventListener?.bind(host)];

/** Node tells of a stray rejection right after the microtasks; Chromium a few tasks later. */
const TASKS_TO_WAIT = setImmediate ? 1 : 4;

let nextTask: (() => Promise<void>) | undefined;

const tick = (): Promise<void> =>
  setImmediate ? new Promise((done) => setImmediate(done)) : (nextTask ??= taskWaiter())();

/**
 * Runs `body`, and throws if a promise was rejected meanwhile with nobody to handle it: a runner that sees
 * such a rejection late cannot say which test it belongs to.
 */
export const failOnUnhandledRejection = async (body: () => void | Promise<void>): Promise<void> => {
  const rejections: unknown[] = [];
  const listener = (rejection: unknown) =>
    void rejections.push(event === 'unhandledRejection' ? rejection : reasonOf(rejection));
  on?.(event, listener);
  try {
    await body();
  } finally {
    for (let ticks = 0; ticks < TASKS_TO_WAIT; ticks++) await tick();
    off?.(event, listener);
  }
  if (rejections.length > 0)
    throw new Error(`a promise was rejected and nobody handled it: ${print(rejections[0])}`);
};

const reasonOf = (event: unknown): unknown => (event as { reason?: unknown }).reason;
