/** What the reader does: asks for an id, or for as many as a millisecond holds, or moves the clock. */
export type Action = 'id' | 'fill' | 'later' | 'back';

export interface Input {
  machine: number;
  moves: readonly Action[];
}

/** What an id is made of; its time in ms since the figure began. */
export interface IdFields {
  time: number;
  machine: number;
  sequence: number;
}

/** What came of one move. */
export interface Step {
  move: Action;
  /** What the clock shows, in ms since the figure began. */
  clock: number;
  /** How many ids were made. */
  made: number;
  /** The last of them, and as a text. */
  id?: IdFields;
  text?: string;
  /** The generator made no id, and said how long to wait; null stands for ever. */
  waitMs?: number | null;
  /** What is wrong about it, if anything is. */
  fault?: string;
}

/** All that was done; `broken` says what the generator threw at the move after the last step, if it did. */
export interface Trace {
  steps: Step[];
  broken?: string;
}

/** How far the clock moves at a time, in ms. */
export const clockStepMs = { later: 1, back: -3 } as const;
/** One more than a millisecond holds. */
export const fillCount = 4_097;
