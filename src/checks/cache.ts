import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { readFiles } from '../loaders/files/folder.ts';
import { courseRoot, root } from '../loaders/root.ts';

/** What came out of work that takes long and always has the same end. */
export interface CheckCache {
  /** What `work` returns; it is called only if it was not before, with the same `about` and the same kit and lab. */
  memoize: <T>(inputs: unknown, work: () => T | Promise<T>) => Promise<T>;
  /** The halves of `recall`, for work that is done in bulk: what is known, if anything, and what has come out. */
  get: (inputs: unknown) => unknown;
  set: (inputs: unknown, result: unknown) => void;
  /** Keeps what was recalled since the beginning, and forgets the rest. */
  save: () => Promise<void>;
}

/** Opens the memory of this name, in the course's `.cache/`. */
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
