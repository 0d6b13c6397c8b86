import { FileContent, type FileImage } from './file-content.ts';
import type { StaleTear, Tear } from './tears.ts';

/** A file that grows at its end, as a log needs it. */
export interface VirtualFile {
  /** All bytes that the file has, in a new array. */
  read: () => Uint8Array;
  append: (bytes: Uint8Array) => void;
  /** Returns when all that was appended is sure to survive a loss of power. */
  sync: () => void;
  /** Cuts the file to its first `length` bytes, for good. */
  truncate: (length: number) => void;
}

/** One operation that will throw, on whichever file it is called. */
export interface DiskFault {
  operation: keyof VirtualFile;
  /** How many such operations succeed first: 0 by default. */
  skip?: number;
  /** How much it does before it throws: `'none'` by default. Only an append has a `'half'`; other operations do nothing then. */
  effect?: FaultEffect;
}

type FaultEffect = 'none' | 'half' | 'all';

/** Files that remember each step, so that the power can be lost after any of them. */
export interface VirtualDisk {
  /** The file of this name, empty if it is new. Needs no `this`: pass it on as `file: disk.file`. */
  file: (name: string) => VirtualFile;
  /** How many bytes the files have together. */
  readonly size: number;
  /** How often anything was appended, synced or truncated. */
  readonly steps: number;
  /** The step with this number, counted from 1, in words. */
  tell: (step: number) => string;
  /** The disk as it is found after the power was lost: right after the last step, or after step `after`. */
  lostPower: (tear: Tear | StaleTear, after?: number) => VirtualDisk;
  /** Makes one operation throw. It replaces a fault that has not occurred yet. */
  fail: (fault: DiskFault) => void;
  /** How many operations have thrown because of `fail`. */
  readonly failures: number;
}

interface DiskStep {
  readonly name: string;
  readonly text: string;
  readonly run: (content: FileContent) => void;
}

class Disk {
  readonly #files = new Map<string, FileContent>();
  readonly #steps: DiskStep[] = [];
  /** What was there before the first step. */
  readonly #start: ReadonlyMap<string, FileImage>;
  #fault: Required<DiskFault> | undefined;
  failures = 0;

  constructor(start: ReadonlyMap<string, FileImage> = new Map()) {
    this.#start = start;
    for (const [name, { bytes, stale }] of start) {
      const content = this.#open(name);
      content.append(bytes);
      content.synced = content.length;
      content.stale = stale;
    }
  }

  get size(): number {
    return [...this.#files.values()].reduce((sum, { length }) => sum + length, 0);
  }

  get steps(): number {
    return this.#steps.length;
  }

  readonly tell = (number: number): string => {
    const step = this.#steps[number - 1];
    return step ? `${step.name}: ${step.text}` : 'nothing yet';
  };

  readonly file = (name: string): VirtualFile => {
    this.#open(name);
    const record = (text: string, run: DiskStep['run']) => this.#apply({ name, text, run });
    const append = (copy: Uint8Array) =>
      record(`append ${copy.length} bytes`, (content) => content.append(copy));
    return {
      read: () => {
        this.#throwIfDue(name, 'read', {});
        return this.#open(name).read();
      },
      append: (bytes) => {
        if (!(bytes instanceof Uint8Array)) throw new TypeError('append takes a Uint8Array');
        const all = () => append(bytes.slice());
        this.#throwIfDue(name, 'append', { all, half: () => append(bytes.slice(0, bytes.length >> 1)) });
        all();
      },
      sync: () => {
        const all = () => record('sync', (content) => (content.synced = content.length));
        this.#throwIfDue(name, 'sync', { all });
        all();
      },
      truncate: (length) => {
        const maxLength = this.#open(name).length;
        if (!Number.isInteger(length) || length < 0 || length > maxLength)
          throw new RangeError(`truncate takes a length from 0 to ${maxLength}, not ${String(length)}`);
        const all = () => record(`truncate to ${length} bytes`, (content) => content.truncate(length));
        this.#throwIfDue(name, 'truncate', { all });
        all();
      },
    };
  };

  readonly fail = ({ operation, skip = 0, effect = 'none' }: DiskFault): void => {
    this.#fault = { operation, skip, effect };
  };

  readonly lostPower = (tear: Tear | StaleTear, after = this.#steps.length): VirtualDisk => {
    const replayed = new Disk(this.#start);
    for (const step of this.#steps.slice(0, after)) replayed.#apply(step);
    return new Disk(
      new Map([...replayed.#files].map(([name, content]) => [name, content.afterPowerLoss(tear)])),
    );
  };

  #throwIfDue(
    name: string,
    operation: keyof VirtualFile,
    effects: Partial<Record<FaultEffect, () => void>>,
  ): void {
    const fault = this.#fault;
    if (fault?.operation !== operation || fault.skip-- > 0) return;
    this.#fault = undefined;
    this.failures++;
    effects[fault.effect]?.();
    throw new Error(`I/O error: ${operation} of ${name} failed`);
  }

  #apply(step: DiskStep): void {
    this.#steps.push(step);
    step.run(this.#open(step.name));
  }

  #open(name: string): FileContent {
    const content = this.#files.get(name) ?? new FileContent();
    this.#files.set(name, content);
    return content;
  }
}

/** An empty disk whose power can be lost at any moment. */
export const virtualDisk = (): VirtualDisk => new Disk();
