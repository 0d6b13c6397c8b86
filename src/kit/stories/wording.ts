/** The two sides of a failed comparison. */
export interface Compared {
  expected: unknown;
  actual: unknown;
}

/**
 * Writes the parts of a message in Python. Each part is written from what it is (a value, a name or an author's
 * sentence) before the parts are joined. A finished message is never searched for words, because it contains data.
 */
export interface PythonWording {
  /** A value on one short line. */
  value: (value: unknown) => string;
  /** A whole value, on several lines if it is wider than `width`. */
  wholeValue: (value: unknown, width: number) => string;
  name: (name: string) => string;
  /** The name of a dataclass's field. Any other key is data, and is returned as it is. */
  field: (container: object, key: string) => string;
  /** A call of `callee`, such as `cache.get`, or the read of an attribute if there are no `args`. */
  call: (callee: string, args?: readonly unknown[]) => string;
  /** Translates a sentence of the suite, except for the data in it. Any other text is returned as it is. */
  sentence: (text: string) => string;
  /** Translates a JavaScript expression, except for its strings. */
  code: (text: string) => string;
  /** Translates the suite's own labels among compared values. */
  compared: (sides: Compared, kind: 'equal' | 'subset' | 'contain') => Compared;
  /** The fields that replace those of an error, after Vitest has processed it. */
  explain: (error: object) => object;
}

/** Set while the code under test is Python. `lockstep/kit` does not export this. */
export const wording: { python?: PythonWording | undefined } = {};

/** The words for the language of the code under test. */
export const inLanguage = (javascript: string, python: string): string =>
  wording.python ? python : javascript;

/** Stands between a call and the value of its promise, where a plain result has only the arrow. */
export const resolvesTo = (): string => inLanguage(' → a promise of ', ' → an awaitable of ');

/** A sentence that a suite has passed to the kit or to Vitest, for the language of the code under test. */
export const suiteSentence = (text: string): string => wording.python?.sentence(text) ?? text;
