import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { readFiles } from '../loaders/files/folder.ts';
import { courseRoot, root } from '../loaders/root.ts';

/** What came out of work that takes long and always has the same end. */
export interface Memory {
  /** What `work` returns; it is called only if it was not before, with the same `about` and the same kit and lab. */
  recall: <T>(about: unknown, work: () => T | Promise<T>) => Promise<T>;
  /** The halves of `recall`, for work that is done in bulk: what is known, if anything, and what has come out. */
  find: (about: unknown) => unknown;
  keep: (about: unknown, result: unknown) => void;
  /** Keeps what was recalled since the beginning, and forgets the rest. */
  save: () => Promise<void>;
}

/** Opens the memory of this name, in the course's `.cache/`. */
export async function openMemory(name: string): Promise<Memory> {
  const file = join(courseRoot, '.cache', `${name}.json`);
  const known = (await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => ({}))) as Record<string, unknown>;
  const tools = await Promise.all(['src/kit', 'src/lab'].map((dir) => readFiles(join(root, dir))));
  const version = hash(tools);
  const used: Record<string, unknown> = {};
  const keyOf = (about: unknown): string => hash([version, about]);
  return {
    recall: async (about, work) => {
      const key = keyOf(about);
      used[key] = Object.hasOwn(known, key) ? known[key] : await work();
      return used[key] as Awaited<ReturnType<typeof work>>;
    },
    find: (about) => {
      const key = keyOf(about);
      return (used[key] = known[key]);
    },
    keep: (about, result) => {
      used[keyOf(about)] = result;
    },
    save: async () => {
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, JSON.stringify(used));
    },
  };
}

const hash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 24);
