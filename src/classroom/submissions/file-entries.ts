import { readFile, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isLitter } from '../../loaders/files/junk-files.ts';

/** A file in a folder or in a zip, which is read when it is needed. `path` is relative, with slashes. */
export interface FileEntry {
  path: string;
  /** Rejects with the reason if the file cannot be read, or is longer than `most` bytes. */
  read: (limit: number) => Promise<Uint8Array>;
  /** Where it lies on the disk, if it does. */
  file?: string;
}

const mib = 1_048_576;

/** The longest file of code that is read, in bytes: a thousand times what a kata asks for. */
export const maxCodeBytes = mib;

/** The longest export, and zip inside of another, in bytes: an export with a long history takes a tenth of it. */
export const maxBytes = 64 * mib;

export const tooLargeError = (limit: number): Error =>
  new Error(`it is longer than ${String(limit / mib)} MiB, the most that is read`);

/**
 * All files below a folder, in the order of their names, without those in the folder `except`. Links are not followed:
 * they may lead out of it.
 */
export async function listFolder(dir: string, except?: string, subfolder = ''): Promise<FileEntry[]> {
  const entries = await readdir(join(dir, subfolder), { withFileTypes: true });
  const files: FileEntry[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = subfolder === '' ? entry.name : `${subfolder}/${entry.name}`;
    if (isLitter(entry.name) || join(dir, path) === except) continue;
    if (entry.isDirectory()) files.push(...(await listFolder(dir, except, path)));
    else if (entry.isFile()) files.push(diskEntry(join(dir, path), path));
  }
  return files;
}

/** The file on the disk at `file`, called `path` where it is found. */
export const diskEntry = (file: string, path: string): FileEntry => ({
  path,
  file,
  read: async (limit) => {
    if ((await stat(file)).size > limit) throw tooLargeError(limit);
    return readFile(file);
  },
});
