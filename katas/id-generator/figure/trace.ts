/** The reader requests one ID, requests enough to exhaust a millisecond, or moves the clock. */
export type Action = 'id' | 'fill' | 'later' | 'back';

export interface Input {
  machine: number;
  moves: readonly Action[];
}

/** A decoded ID. `time` is in ms since the figure's time 0. */
export interface IdFields {
  time: number;
  machine: number;
  sequence: number;
}

/** The result of one action. */
export interface Step {
  move: Action;
  /** The clock, in ms since the figure's time 0. */
  clock: number;
  /** The number of IDs generated. */
  made: number;
  /** The last generated ID, decoded and as text. */
  id?: IdFields;
  text?: string;
  /** The wait that the generator returned instead of an ID; null means forever. */
  waitMs?: number | null;
  fault?: string;
}

/** `broken` is the message of the error, if any, that the action after the last step threw. */
export interface Trace {
  steps: Step[];
  broken?: string;
}

export const clockStepMs = { later: 1, back: -3 } as const;
/** One more than the number of IDs per millisecond. */
export const fillCount = 4_097;
