import { readFile, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isLitter } from '../loaders/files/junk-files.ts';

/** A file in a folder or in a zip, which is read when it is needed. `path` is relative, with slashes. */
export interface Leaf {
  path: string;
  /** Rejects with the reason if the file cannot be read, or is longer than `most` bytes. */
  read: (most: number) => Promise<Uint8Array>;
  /** Where it lies on the disk, if it does. */
  file?: string;
}

const mib = 1_048_576;

/** The longest file of code that is read, in bytes: a thousand times what a kata asks for. */
export const maxCodeBytes = mib;

/** The longest export, and zip inside of another, in bytes: an export with a long history takes a tenth of it. */
export const maxBytes = 64 * mib;

export const tooLong = (most: number): Error =>
  new Error(`it is longer than ${String(most / mib)} MiB, the most that is read`);

/**
 * All files below a folder, in the order of their names, without those in the folder `except`. Links are not followed:
 * they may lead out of it.
 */
export async function listFolder(dir: string, except?: string, below = ''): Promise<Leaf[]> {
  const entries = await readdir(join(dir, below), { withFileTypes: true });
  const leaves: Leaf[] = [];
  for (const entry of entries.sort((one, other) => (one.name < other.name ? -1 : 1))) {
    const path = below === '' ? entry.name : `${below}/${entry.name}`;
    if (isLitter(entry.name) || join(dir, path) === except) continue;
    if (entry.isDirectory()) leaves.push(...(await listFolder(dir, except, path)));
    else if (entry.isFile()) leaves.push(leafAt(join(dir, path), path));
  }
  return leaves;
}

/** The file on the disk at `file`, called `path` where it is found. */
export const leafAt = (file: string, path: string): Leaf => ({
  path,
  file,
  read: async (most) => {
    if ((await stat(file)).size > most) throw tooLong(most);
    return readFile(file);
  },
});
