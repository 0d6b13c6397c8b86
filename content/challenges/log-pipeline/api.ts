export interface Line {
  /** The position of the line in its file, in bytes. */
  offset: number;
  /** When the event happened, like `Date.now()`. The times in a file are not always in order. */
  time: number;
  level: 'info' | 'warn' | 'error';
  /** All lines about one customer request share this ID, across services and hosts. Other lines have none. */
  traceId: string | null;
  /** Up to 1,000 characters. */
  text: string;
}

export interface Batch {
  service: string;
  host: string;
  /** A file belongs to one service. A host never reuses a file name, but other hosts have the same names. */
  file: string;
  /** From 1 to 100 consecutive lines of the file. */
  lines: Line[];
}

/** A line in a response. Further fields are ignored. */
export interface Entry {
  host: string;
  file: string;
  offset: number;
  time: number;
  /** With `[card]` in place of every card number. */
  text: string;
}

export interface Api {
  /**
   * Accepts a batch from an agent. Batches arrive in any order, and may overlap: a line can be sent, or sent again, until
   * it is three days old. If the request fails, any of its lines may or may not be kept.
   */
  ship(input: Batch): Promise<void>;
  /** All lines with this trace ID, in ascending order of `time`. Those that are over 7 days old may be left out. */
  search(input: { traceId: string }): Promise<Entry[]>;
  /**
   * How many of a service's lines have the level `error` and `from <= time < to`. Both bounds are multiples of 60,000,
   * at most an hour apart, and at most 365 days ago.
   */
  countErrors(input: { service: string; from: number; to: number }): Promise<number>;
  /**
   * All of a service's lines whose `time` is in one hour, in any order. `hour` is its start: a multiple of 3,600,000, at
   * most 365 days ago.
   */
  readArchive(input: { service: string; hour: number }): Promise<Entry[]>;
}
