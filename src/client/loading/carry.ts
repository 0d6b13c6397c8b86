import { renewal } from './renewal.ts';
import { tabItem } from '../storage/tab-item.ts';

/**
 * Takes a value along when the page reloads itself, and gives what was taken along under `name` from the page before, once.
 * `now` gives something that JSON can hold, or undefined; it is asked until `signal` ends it.
 */
export function carry<T>(name: string, now: () => T | undefined, signal?: AbortSignal): T | undefined {
  const item = tabItem<T>(`carried:${location.pathname}:${name}`);
  const carried = item.read();
  item.keep(undefined);
  addEventListener(renewal.begun, () => item.keep(now()), signal && { signal });
  return carried;
}
