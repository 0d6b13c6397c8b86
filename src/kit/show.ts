/** Makes a test double visible in the stepper. These functions do nothing unless a test's steps are being recorded. */
import { stepHooks } from './step-hooks.ts';

/** A call to a test double, which can be given its outcome later. */
export interface ShownCall {
  returned: (value: unknown) => void;
  threw: (error: unknown) => void;
}

const notShown: ShownCall = /* @__PURE__ */ Object.freeze({ returned: () => {}, threw: () => {} });

/** Lists a call, such as `store.get`, at the line of the code under test that is making it. */
export const showCall = (name: string, args: readonly unknown[]): ShownCall =>
  stepHooks.environment?.addCall(name, args) ?? notShown;

/**
 * Shows what `read` returns at each step of this test, or of this case of a property. A Map gets a row for each
 * entry. `read` must change nothing. Show only what the learner may know.
 */
export const showState = (name: string, read: () => unknown): void => {
  stepHooks.environment?.addState(name, read);
};

/** Returns `double` or, while steps are recorded, a copy that shows the calls of these synchronous methods. */
export const withShownCalls = <T extends object>(
  name: string,
  double: T,
  methods: readonly (keyof T & string)[],
): T => {
  if (!stepHooks.environment) return double;
  const wrap =
    (method: keyof T & string) =>
    (...args: unknown[]): unknown => {
      const shown = showCall(`${name}.${method}`, args);
      try {
        const result = (double[method] as (...values: unknown[]) => unknown)(...args);
        if (result !== undefined) shown.returned(result);
        return result;
      } catch (error) {
        shown.threw(error);
        throw error;
      }
    };
  return { ...double, ...Object.fromEntries(methods.map((method) => [method, wrap(method)])) };
};
