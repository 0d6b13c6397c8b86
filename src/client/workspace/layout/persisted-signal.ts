import { effect, signal, type Signal } from '@preact/signals';
import { localItems } from '../../storage/course-storage.ts';

/**
 * A signal that is kept in `localStorage` under `lockstep:<name>`, for settings that may be lost without harm.
 * What is stored there and is not `accepted` counts as absent.
 */
export function persistedSignal<T>(name: string, initial: T, isValid: (value: unknown) => value is T): Signal<T> {
  const key = `lockstep:${name}`;
  const value = signal<T>(read(key, isValid) ?? initial);
  effect(() => {
    const text = JSON.stringify(value.value);
    try {
      localItems.setItem(key, text);
    } catch {
      // Storage is forbidden or full: the setting lasts as long as the tab.
    }
  });
  return value;
}

function read<T>(key: string, isValid: (value: unknown) => value is T): T | undefined {
  try {
    const value: unknown = JSON.parse(localItems.getItem(key) ?? 'null');
    return isValid(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Accepts one of the given words. */
export const oneOf =
  <T extends string>(...values: readonly T[]) =>
  (value: unknown): value is T =>
    values.includes(value as T);

export const isStringArray = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((each) => typeof each === 'string');

export const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';

/** Accepts a number within a range. */
export const within =
  (min: number, max: number) =>
  (value: unknown): value is number =>
    typeof value === 'number' && value >= min && value <= max;
