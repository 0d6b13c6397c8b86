import type { LogFile } from './api';
import { frame, readFrames } from './frames';

/** The first frame of a file: all earlier entries, written atomically. */
interface Snapshot<Entry> {
  version: number;
  entries: Entry[];
}

/** Any later frame. Its version distinguishes it from a stale frame left by an earlier use of the file. */
interface AppendedEntry<Entry> {
  version: number;
  entry: Entry;
}

/** The valid part of a file. Its version is 0 if there is none. */
interface RecoveredFile<Entry> extends Snapshot<Entry> {
  file: LogFile;
}

const recover = <Entry>(file: LogFile): RecoveredFile<Entry> => {
  const [snapshot, ...later] = readFrames(file.read()) as [Snapshot<Entry>?, ...AppendedEntry<Entry>[]];
  const { version, entries } = snapshot ?? { version: 0, entries: [] };
  const current = later.filter((addition) => addition.version === version);
  return { file, version, entries: [...entries, ...current.map(({ entry }) => entry)] };
};

/**
 * A write-ahead log in two files, of which the one with the higher version is current. A snapshot goes to the
 * other file, so the old entries stay intact until it is durable.
 */
export class Journal<Entry> {
  #file: LogFile;
  #spare: LogFile;
  #version: number;

  /** Replays the stored entries through `apply`. */
  constructor(file: (name: string) => LogFile, apply: (entry: Entry) => void) {
    const found = ['log-a', 'log-b'].map((name) => recover<Entry>(file(name)));
    const [newest, other] = found.sort((a, b) => b.version - a.version) as [
      RecoveredFile<Entry>,
      RecoveredFile<Entry>,
    ];
    this.#file = newest.file;
    this.#spare = other.file;
    this.#version = newest.version;
    // After a failed sync, the only durable data may be in the spare file, which is about to be emptied.
    newest.file.sync();
    // Starting a new version drops a torn tail and invalidates its frames.
    this.rewrite(newest.entries);
    for (const entry of newest.entries) apply(entry);
  }

  append(entry: Entry): void {
    this.#file.append(frame({ version: this.#version, entry }));
    this.#file.sync();
  }

  /** Atomically replaces all entries. */
  rewrite(entries: Entry[]): void {
    this.#spare.truncate(0);
    this.#spare.append(frame({ version: ++this.#version, entries }));
    this.#spare.sync();
    this.#file.truncate(0);
    [this.#file, this.#spare] = [this.#spare, this.#file];
  }
}
