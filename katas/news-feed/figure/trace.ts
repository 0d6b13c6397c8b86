/** An action by the figure's reader. Bob has few followers, Zoe has many, and Ann follows both. */
export type Action = 'bob' | 'zoe' | 'work' | 'open' | 'more' | 'follow' | 'unfollow';

export const followers = { bob: 5, zoe: 300 };
export const PAGE_SIZE = 3;

/** Everything that determines a trace, apart from the code. */
export interface Input {
  /** The follower count at which an author becomes a celebrity. */
  readonly famous: number;
  readonly actions: readonly Action[];
}

/** An action, and the number of store entries that it read and wrote. */
export interface Step {
  readonly title: string;
  readonly read: number;
  readonly written: number;
  /** The budget from the brief, if the step exceeds it. */
  readonly over?: number;
}

/** A row on Ann's screen. A missing post also gets a row. */
export interface FeedRow {
  readonly author: string;
  readonly text: string;
  readonly flaw?: 'shown twice' | 'missing' | 'out of order' | 'not in her feed';
}

export interface Trace {
  readonly steps: readonly Step[];
  /** What Ann has read since she last opened her feed. */
  readonly pages: readonly (readonly FeedRow[])[];
  readonly hasCursor: boolean;
  readonly followsBob: boolean;
  /** The first incorrect behaviour. */
  readonly flaw?: string;
  /** The error that the code threw. */
  readonly broken?: string;
}

/** Both authors post while Ann is between two pages. */
export const defaultInput: Input = { famous: 100, actions: ['open', 'bob', 'work', 'zoe', 'work', 'more'] };
