/** What the reader of the figure can do. Bob has few followers, Zoe many, and Ann follows both. */
export type Action = 'bob' | 'zoe' | 'work' | 'open' | 'more' | 'follow' | 'unfollow';

export const followers = { bob: 5, zoe: 300 };
export const PAGE_SIZE = 3;

/** All that a trace depends on, beside the code. */
export interface Input {
  /** With so many followers, an author is famous. */
  readonly famous: number;
  readonly actions: readonly Action[];
}

/** An action, and how many entries of the store it took. */
export interface Step {
  readonly title: string;
  readonly read: number;
  readonly written: number;
  /** The budget of the brief, if the step is over it. */
  readonly over?: number;
}

/** A line on Ann's screen. A post that is missing has one too. */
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
  /** The first thing that no right solution does. */
  readonly flaw?: string;
  /** What the code threw. */
  readonly broken?: string;
}

/** What the figure begins with: both authors post while Ann is between two pages. */
export const defaultInput: Input = { famous: 100, actions: ['open', 'bob', 'work', 'zoe', 'work', 'more'] };
