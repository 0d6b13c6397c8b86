/** What a phone displays: the elements of a set in order, or at most one value for the other types. */
export type DisplayedValues = readonly string[];

export interface Phone {
  readonly shown: DisplayedValues;
  readonly isConnected: boolean;
}

/** The state of all phones after an action, and a description of that action. */
export interface Snapshot {
  readonly words: string;
  readonly phones: readonly Phone[];
}

/** The first incorrect behaviour in a trace. */
export interface Violation {
  /** The indices of the snapshot and of the phone. */
  readonly place: number;
  readonly who: number;
  /** A short label and a full sentence. */
  readonly label: string;
  readonly words: string;
}

/** `broken` describes the error, if any, that the code threw after the last snapshot. */
export interface Trace {
  readonly moments: readonly Snapshot[];
  readonly flaw?: Violation;
  readonly broken?: string;
}
