import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { readFiles } from '../loaders/files/folder.ts';
import { courseRoot, root } from '../loaders/root.ts';

/** Results of slow, deterministic work, keyed by its inputs and by the source of the kit and the lab. */
export interface CheckCache {
  /** Returns the cached result for `inputs`, or calls `work` and caches its result. */
  memoize: <T>(inputs: unknown, work: () => T | Promise<T>) => Promise<T>;
  /** The two halves of `memoize`, for work that is done in bulk. */
  get: (inputs: unknown) => unknown;
  set: (inputs: unknown, result: unknown) => void;
  /** Writes the entries that were used since the cache was opened, and drops the rest. */
  save: () => Promise<void>;
}

/** Opens `.cache/<name>.json` in the course. A missing or damaged file counts as empty. */
export async function openCache(name: string): Promise<CheckCache> {
  const file = join(courseRoot, '.cache', `${name}.json`);
  const stored = (await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => ({}))) as Record<string, unknown>;
  const sources = await Promise.all(['src/kit', 'src/lab'].map((dir) => readFiles(join(root, dir))));
  const version = hash(sources);
  const used: Record<string, unknown> = {};
  const keyOf = (inputs: unknown): string => hash([version, inputs]);
  return {
    memoize: async (inputs, work) => {
      const key = keyOf(inputs);
      used[key] = Object.hasOwn(stored, key) ? stored[key] : await work();
      return used[key] as Awaited<ReturnType<typeof work>>;
    },
    get: (inputs) => {
      const key = keyOf(inputs);
      return (used[key] = stored[key]);
    },
    set: (inputs, result) => {
      used[keyOf(inputs)] = result;
    },
    save: async () => {
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, JSON.stringify(used));
    },
  };
}

const hash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 24);
