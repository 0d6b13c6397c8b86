import { randomBytes } from 'node:crypto';
import { mkdir, open, readdir } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import type { Files } from '../domain/files.ts';
import type { Report } from '../domain/report.ts';

/** One submission with its verdict, as a line of a file in `results/` holds it. */
export interface LedgerEntry {
  submission: string;
  source: string;
  kata?: string | undefined;
  /** The version of the kata that it was written for. */
  version?: number | undefined;
  /** What the verdict hangs on: the code, the kata's version, its suites. Absent if there is none. */
  key?: string;
  report?: Report;
  /** The learner's own code: what they were given is left out. */
  files: Files;
  notes: string[];
  /** Why there is no verdict. */
  problem?: string | undefined;
}

/**
 * All verdicts of a class, in files that only grow: whoever is stopped half-way has lost nothing. Each run writes a file of
 * its own, so that several may work on one class. Of two lines on the same submission the later one counts. Only their
 * places are kept in memory.
 */
export interface Ledger {
  /** The verdict on the same code, if there is one. */
  find(key: string): Promise<Report | undefined>;
  add(entry: LedgerEntry): Promise<void>;
  /** The latest entry of each submission. */
  entries(): AsyncGenerator<LedgerEntry>;
  /** The latest entry of one of them. */
  read(source: string, kata: string): Promise<LedgerEntry | undefined>;
  close(): Promise<void>;
}

/** Where a line lies: its file, and its begin and length in bytes. */
interface LineLocation {
  file: FileHandle;
  at: number;
  length: number;
}

/** The folder of the ledger's files, in that of a class. */
export const resultsFolder = (dir: string): string => join(dir, 'results');

/** The ledger's files in the folder of a class, oldest first. */
export async function listResults(dir: string): Promise<string[]> {
  const names = await readdir(resultsFolder(dir)).catch(() => []);
  return names
    .filter((name) => name.endsWith('.jsonl'))
    .sort()
    .map((name) => join(resultsFolder(dir), name));
}

/** Opens the ledger of the class in the folder `dir`, or begins it. What was cut off or damaged is left out. */
export async function openLedger(dir: string): Promise<Ledger> {
  const index = createIndex();
  const handles: FileHandle[] = [];
  for (const path of await listResults(dir)) {
    const file = await open(path);
    handles.push(file);
    for await (const { text, at, length } of readLines(file)) {
      const entry = parse(text);
      if (entry) index.record(entry, { file, at, length });
    }
  }
  let ownFile: Promise<FileHandle> | undefined;
  let end = 0;
  let lastWrite: Promise<unknown> = Promise.resolve();
  const createFile = async (): Promise<FileHandle> => {
    await mkdir(resultsFolder(dir), { recursive: true });
    const name = `${new Date().toISOString().replaceAll(':', '-')}-${randomBytes(4).toString('hex')}.jsonl`;
    const file = await open(join(resultsFolder(dir), name), 'ax+');
    handles.push(file);
    return file;
  };
  return {
    async find(key) {
      const location = index.byKey.get(key);
      return location && (await readEntry(location)).report;
    },
    async add(entry) {
      const known = index.bySubmission.get(idOf(entry));
      const text = JSON.stringify(entry);
      if (known && JSON.stringify(await readEntry(known)) === text) return;
      const file = await (ownFile ??= createFile());
      const line = Buffer.from(`${text}\n`);
      const location = { file, at: end, length: line.length };
      end += line.length;
      // One after the other: a line is whole, or it is the last.
      lastWrite = lastWrite.then(() => file.appendFile(line));
      await lastWrite;
      index.record(entry, location);
    },
    async *entries() {
      for (const location of [...index.bySubmission.values()]) yield await readEntry(location);
    },
    async read(source, kata) {
      const location = index.bySubmission.get(idOf({ source, kata }));
      return location && readEntry(location);
    },
    async close() {
      await Promise.all(handles.map((file) => file.close()));
    },
  };
}

const idOf = ({ source, kata = '' }: Pick<LedgerEntry, 'source' | 'kata'>): string => `${kata}\n${source}`;

function createIndex() {
  const byKey = new Map<string, LineLocation>();
  const bySubmission = new Map<string, LineLocation>();
  return {
    byKey,
    bySubmission,
    record(entry: LedgerEntry, location: LineLocation): void {
      if (entry.key !== undefined) byKey.set(entry.key, location);
      // What could not be read there, or in the zip or folder around it, has been mended.
      for (let at = entry.source.length; at > 0; at = entry.source.lastIndexOf('/', at - 1)) {
        bySubmission.delete(idOf({ source: entry.source.slice(0, at) }));
      }
      bySubmission.set(idOf(entry), location);
    },
  };
}

function parse(text: string): LedgerEntry | undefined {
  try {
    return JSON.parse(text) as LedgerEntry;
  } catch {
    return undefined;
  }
}

async function readEntry({ file, at, length }: LineLocation): Promise<LedgerEntry> {
  const { buffer } = await file.read(Buffer.alloc(length), 0, length, at);
  return JSON.parse(buffer.toString('utf8')) as LedgerEntry;
}

/** A line of a file, and where it lies with its end, in bytes. */
interface Line {
  text: string;
  at: number;
  length: number;
}

const newline = 10;

/** Reads the lines of a file that are whole, one by one; a last one without its end was cut off. */
async function* readLines(file: FileHandle): AsyncGenerator<Line> {
  let rest: Buffer = Buffer.alloc(0);
  let at = 0;
  for await (const chunk of file.createReadStream({ start: 0, autoClose: false })) {
    rest = Buffer.concat([rest, chunk as Buffer]);
    let from = 0;
    for (let to = rest.indexOf(newline); to >= 0; to = rest.indexOf(newline, from)) {
      yield { text: rest.toString('utf8', from, to), at: at + from, length: to + 1 - from };
      from = to + 1;
    }
    at += from;
    rest = rest.subarray(from);
  }
}
