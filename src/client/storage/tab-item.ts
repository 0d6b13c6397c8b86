import { jsonItem } from './stored-item.ts';

/** @deprecated Use `jsonItem`. */
export function tabItem<T>(name: `editor:${string}`): {
  read(): T | undefined;
  keep(value: T | undefined): void;
} {
  const { read, write } = jsonItem<T>('editor', name.slice('editor:'.length));
  return { read, keep: write };
}
