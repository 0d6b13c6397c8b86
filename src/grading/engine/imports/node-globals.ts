/** Node's globals as workspace files see them in every runtime. None leads to the real process. */
import { createTaskWaiter } from '../../../kit/next-task.ts';
import type { Libraries } from './libraries.ts';

type Environment = Record<string, string>;

/** The values for the current stage or server. */
export const nodeGlobals: { process?: { env: Environment }; Buffer?: unknown; global: object } = {
  global: globalThis,
};

/** Gives a stage or a server its own `process.env`, and `Buffer` if its job brings Node's modules. */
export function resetNodeGlobals(libraries: Libraries, variables: Environment): void {
  // As in Node, every value becomes a string.
  const env = new Proxy(
    { ...variables },
    { set: (target, name, value) => Reflect.set(target, name, String(value)) },
  );
  nodeGlobals.process = { env };
  nodeGlobals.Buffer = libraries.loadBuffer();
}

/** Puts `nodeGlobals` on the global object for good. A fallback stands in while its global has no value. */
export function defineNodeGlobals(fallbacks: Partial<typeof nodeGlobals> = {}): void {
  for (const name of ['process', 'Buffer', 'global'] as const) {
    const get = (): unknown => nodeGlobals[name] ?? fallbacks[name];
    // Code for browsers often has `globalThis.Buffer = Buffer`, which changes nothing.
    const set = (value: unknown): void => {
      if (value !== get()) throw new TypeError(`Cannot assign to read only property '${name}'`);
    };
    Reflect.defineProperty(globalThis, name, { get, set, configurable: false });
  }
}

/** Adds `setImmediate` and `clearImmediate` to a Worker. */
export function defineImmediates(): void {
  const nextTask = createTaskWaiter();
  const pending = new Set<object>();
  const setImmediate = (callback: (...args: unknown[]) => void, ...args: unknown[]): object => {
    const handle = {};
    pending.add(handle);
    void nextTask().then(() => {
      if (pending.delete(handle)) callback(...args);
    });
    return handle;
  };
  const clearImmediate = (handle: object): void => void pending.delete(handle);
  Object.assign(globalThis, { setImmediate, clearImmediate });
}
