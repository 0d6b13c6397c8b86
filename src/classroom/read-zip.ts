import { fromBufferPromise, getFileNameLowLevel, openPromise, validateFileName } from 'yauzl';
import type { Entry, ZipFile } from 'yauzl';
import { isLitter } from '../loaders/files/junk-files.ts';
import { toPosixPath } from '../domain/text.ts';
import { tooLargeError } from './submissions/file-entries.ts';
import type { FileEntry } from './submissions/file-entries.ts';

/** More files than the submissions of a whole university; a zip made to do harm may name millions. */
const maxEntries = 200_000;

/** An open zip; its files can be read until it is closed. */
export interface OpenZip {
  leaves: FileEntry[];
  close: () => void;
}

/** Lists the files of a zip, given as a path or as bytes. Nothing is written anywhere. Rejects if it is damaged. */
export async function openZip(from: string | Uint8Array): Promise<OpenZip> {
  const options = { decodeStrings: false, autoClose: false };
  const opening =
    typeof from === 'string' ? openPromise(from, options) : fromBufferPromise(Buffer.from(from), options);
  const zip = await opening.catch((error: Error) => {
    // The list of files stands at the end.
    throw /central directory/i.test(error.message) ? new Error('it is no zip, or its end is missing') : error;
  });
  try {
    return { leaves: await listEntries(zip), close: () => zip.close() };
  } catch (error) {
    zip.close();
    throw error;
  }
}

async function listEntries(zip: ZipFile): Promise<FileEntry[]> {
  if (zip.entryCount > maxEntries) {
    throw new Error(
      `it holds ${String(zip.entryCount)} files, and ${String(maxEntries)} are the most that is read`,
    );
  }
  const leaves: FileEntry[] = [];
  for await (const entry of zip.eachEntry()) {
    const path = nameOf(entry);
    // A name that leads out of the folder belongs to no submission.
    if (path.endsWith('/') || isLitter(path) || validateFileName(path) !== null) continue;
    leaves.push({ path, read: (limit) => inflate(zip, entry, limit) });
  }
  return leaves.sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Macs and Linux write names in UTF-8 without saying so; the format's own answer is then the one of 1981. */
function nameOf(entry: Entry): string {
  const raw = entry.fileNameRaw;
  try {
    return toPosixPath(new TextDecoder('utf-8', { fatal: true }).decode(raw));
  } catch {
    return getFileNameLowLevel(entry.generalPurposeBitFlag, raw, entry.extraFields, false);
  }
}

async function inflate(zip: ZipFile, entry: Entry, limit: number): Promise<Uint8Array> {
  if (entry.isEncrypted()) throw new Error('it is locked with a password');
  if (entry.uncompressedSize > limit) throw tooLargeError(limit);
  // The library ends a stream that brings more bytes than the entry has announced.
  const chunks: Uint8Array[] = [];
  for await (const chunk of await zip.openReadStreamPromise(entry)) chunks.push(chunk as Uint8Array);
  return Buffer.concat(chunks);
}
