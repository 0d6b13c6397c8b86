/** What a phone shows: the values of a set in their order; of the others, the one that there is, if any. */
export type DisplayedValues = readonly string[];

export interface Phone {
  readonly shown: DisplayedValues;
  readonly isConnected: boolean;
}

/** How things stand after something has happened, and what that was. */
export interface Snapshot {
  readonly words: string;
  readonly phones: readonly Phone[];
}

/** The first thing in a history that no right solution does. */
export interface Violation {
  /** Which moment it is, from 0, and on whose phone. */
  readonly place: number;
  readonly who: number;
  /** Two or three words for it, and a sentence. */
  readonly label: string;
  readonly words: string;
}

/** A whole history; `broken` says what the code threw after the last moment, if it did. */
export interface Trace {
  readonly moments: readonly Snapshot[];
  readonly flaw?: Violation;
  readonly broken?: string;
}
