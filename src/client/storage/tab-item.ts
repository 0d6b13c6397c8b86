import { sessionItems } from './course-storage.ts';

/** A value that lasts as long as the tab, over reloads. Where storage is forbidden or full, there is none. */
export interface TabItem<T> {
  read(): T | undefined;
  /** Whether it could be kept; undefined takes it away. */
  keep(value: T | undefined): boolean;
}

/** The item `lockstep:<name>` of `sessionStorage`, as JSON. */
export function tabItem<T>(name: string): TabItem<T> {
  const key = `lockstep:${name}`;
  return {
    read() {
      try {
        return (JSON.parse(sessionItems.getItem(key) ?? 'null') as T | null) ?? undefined;
      } catch {
        return undefined;
      }
    },
    keep(value) {
      try {
        if (value === undefined) sessionItems.removeItem(key);
        else sessionItems.setItem(key, JSON.stringify(value));
        return true;
      } catch {
        return false;
      }
    },
  };
}
