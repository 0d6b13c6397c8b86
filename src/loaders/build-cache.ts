import { workerData } from 'node:worker_threads';

/** True in the bundle that renders a build's pages, and on its background thread. Commands run without Vite's `env`. */
const isBuild = import.meta.env?.PROD || (workerData as { isBuild?: boolean } | null)?.isBuild;

/**
 * Memoises `load` by its argument during a build: no file changes then, and hundreds of pages ask for the same
 * data. Callers share the result and must not modify it. In the dev server, tests and commands, every call loads again.
 */
export function cachedInBuild<Args extends [key?: unknown], Result>(
  load: (...args: Args) => Result,
): (...args: Args) => Result {
  if (!isBuild) return load;
  const results = new Map<unknown, Result>();
  return (...args) => {
    if (!results.has(args[0])) results.set(args[0], load(...args));
    return results.get(args[0]) as Result;
  };
}
