import type { ComponentState } from '../core/state.ts';

/** Runs code that may be the learner's. If it throws, records the error and returns undefined. */
export function guard<T>(component: ComponentState, action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    recordThrow(component, error);
    return undefined;
  }
}

export function recordThrow(component: ComponentState, error: unknown): void {
  if (component.threw !== undefined) return;
  component.threw = describeError(error);
  component.log.push({ at: component.now(), event: { threw: component.threw } });
}

/** Any value can be thrown, including one whose conversion to a string throws. */
function describeError(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  } catch {
    return 'a value that cannot be printed';
  }
}
