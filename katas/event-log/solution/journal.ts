import type { LogFile } from './api';
import { frame, readFrames } from './frames';

/** The first frame of a file: all entries up to then, at once. */
interface Beginning<Entry> {
  version: number;
  entries: Entry[];
}

/** Every later frame. Its version tells it from a stale frame, which an earlier use of the file left in the same place. */
interface Addition<Entry> {
  version: number;
  entry: Entry;
}

/** The valid part of a file. Its version is 0 if there is none. */
interface Found<Entry> extends Beginning<Entry> {
  file: LogFile;
}

const recover = <Entry>(file: LogFile): Found<Entry> => {
  const [beginning, ...later] = readFrames(file.read()) as [Beginning<Entry>?, ...Addition<Entry>[]];
  const { version, entries } = beginning ?? { version: 0, entries: [] };
  const current = later.filter((addition) => addition.version === version);
  return { file, version, entries: [...entries, ...current.map(({ entry }) => entry)] };
};

/**
 * Entries that survive a loss of power. There are two files, and the one with the higher version counts: so the
 * entries can be replaced as a whole, and up to the last moment the old ones are still there.
 */
export class Journal<Entry> {
  #file: LogFile;
  #spare: LogFile;
  #version: number;

  /** Tells `apply` of every entry that is there. */
  constructor(file: (name: string) => LogFile, apply: (entry: Entry) => void) {
    const found = ['log-a', 'log-b'].map((name) => recover<Entry>(file(name)));
    const [newest, other] = found.sort((a, b) => b.version - a.version) as [Found<Entry>, Found<Entry>];
    this.#file = newest.file;
    this.#spare = other.file;
    this.#version = newest.version;
    // After a failed sync, the only durable data may be in the spare file, which is about to be emptied.
    newest.file.sync();
    // Starting a new version drops a torn tail, and no frame of it can ever count again.
    this.rewrite(newest.entries);
    for (const entry of newest.entries) apply(entry);
  }

  append(entry: Entry): void {
    this.#file.append(frame({ version: this.#version, entry }));
    this.#file.sync();
  }

  /** Puts `entries` in the place of all that were there. */
  rewrite(entries: Entry[]): void {
    this.#spare.truncate(0);
    this.#spare.append(frame({ version: ++this.#version, entries }));
    this.#spare.sync();
    this.#file.truncate(0);
    [this.#file, this.#spare] = [this.#spare, this.#file];
  }
}
