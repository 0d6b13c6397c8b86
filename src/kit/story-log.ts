import { plural } from '../domain/text.ts';

/** One line of a story. Its text may still change: a call is told when it begins, its result when it ends. */
export interface StoryLine {
  text: string;
}

/** How many lines are kept of a long story: how it began, and what led to the end. */
export interface StorySize {
  readonly first: number;
  readonly last: number;
}

interface Entry extends StoryLine {
  readonly depth: number;
  /** Whether the story turns here: it is told even if what stands around it is not. */
  readonly isKey: boolean;
}

/** Steps in a row that are not told. One alone would take no more room than the words for it. */
interface Gap {
  readonly count: number;
  readonly last?: Entry;
}

/** A step that is told though those before it are not. */
interface RetainedEntry {
  readonly before: Gap;
  readonly entry: Entry;
}

/** How many turns are told between how a story began and how it ended. */
const MAX_KEY_LINES = 12;
/** Deeper calls are indented no further: code that calls itself without end would leave only blanks. */
const MAX_INDENT = 6;

/**
 * Whether a line that `tellTrace` wrote, as it is or trimmed, says that a node has become another: messages come by the
 * hundred, and it is these few that decide.
 */
export const isKeyLine = (line: string): boolean => /^ *\d+ ms {2}\S+ (?:changes:|crashes|throws)/.test(line);

const NO_GAP: Gap = { count: 0 };
const extendGap = ({ count }: Gap, last: Entry): Gap => ({ count: count + 1, last });

const formatGap = ({ count, last }: Gap): string[] =>
  last ? [count === 1 ? last.text : `… ${plural(count, 'more step')} …`] : [];

const formatRetained = ({ before, entry }: RetainedEntry): string[] => [...formatGap(before), entry.text];

/** The lines of one story, in order; of the middle of a long one only the turns are kept, and the rest is counted. */
export class StoryLog {
  readonly #first: Entry[] = [];
  readonly #last: Entry[] = [];
  readonly #size: StorySize;
  #keyLines: readonly RetainedEntry[] = [];
  /** What was left out since the last turn. */
  #gap = NO_GAP;
  /** The last call in this gap that is inside no other, and what was left out inside it. */
  #outerCall: RetainedEntry | undefined;
  #gapInCall = NO_GAP;
  #depth = 0;

  constructor(size: StorySize = { first: 4, last: 15 }) {
    this.#size = size;
  }

  add(text: string, isKey = false): StoryLine {
    const depth = this.#depth;
    const entry = { text: '  '.repeat(Math.min(depth, MAX_INDENT)) + text, depth, isKey };
    if (this.#first.length < this.#size.first) this.#first.push(entry);
    else this.#last.push(entry);
    if (this.#last.length > this.#size.last) this.#omit(this.#last.shift() as Entry);
    return entry;
  }

  /** What is said while `run` runs is indented: it happens inside the line before. */
  nested<T>(run: () => T): T {
    this.#depth++;
    try {
      return run();
    } finally {
      this.#depth--;
    }
  }

  lines(): string[] {
    const text = ({ text }: StoryLine) => text;
    const middle = [...this.#keyLines.flatMap(formatRetained), ...this.#formatLastGap()];
    return [...this.#first.map(text), ...middle, ...this.#last.map(text)];
  }

  #omit(entry: Entry): void {
    if (entry.isKey) return this.#retain({ before: this.#gap, entry });
    if (entry.depth === 0) [this.#outerCall, this.#gapInCall] = [{ before: this.#gap, entry }, NO_GAP];
    else this.#gapInCall = extendGap(this.#gapInCall, entry);
    this.#gap = extendGap(this.#gap, entry);
  }

  #retain(keyLine: RetainedEntry): void {
    [this.#gap, this.#outerCall] = [NO_GAP, undefined];
    this.#keyLines = [...this.#keyLines, keyLine];
    const [oldest, next, ...others] = this.#keyLines;
    if (this.#keyLines.length <= MAX_KEY_LINES || !oldest || !next) return;
    const count = oldest.before.count + 1 + next.before.count;
    this.#keyLines = [{ ...next, before: { count, last: next.before.last ?? oldest.entry } }, ...others];
  }

  /** What the end begins with may happen inside a call that was left out: that one is told. */
  #formatLastGap(): string[] {
    const isInside = this.#last[0] !== undefined && this.#last[0].depth > 0;
    return isInside && this.#outerCall
      ? [...formatRetained(this.#outerCall), ...formatGap(this.#gapInCall)]
      : formatGap(this.#gap);
  }
}
