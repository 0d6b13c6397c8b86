import { isRecord } from '../../../src/figures/timeline/checks.ts';
import type { PlainData } from '../../../src/kit/sim/plain.ts';

/** The observed state of a node's log. */
export interface SeenLog {
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  /** The last index that its snapshot covers. */
  readonly snapshot: number;
  /** The terms of the entries after it. */
  readonly log: readonly number[];
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Validates a node's state, which comes from the learner's code. Returns undefined if it holds no valid log. */
export const seenLog = (state: PlainData | undefined): SeenLog | undefined => {
  if (!isRecord(state) || !Array.isArray(state['log']) || !state['log'].every(isCount)) return undefined;
  const { role, term, commit, snapshot } = state;
  const isWhole = typeof role === 'string' && [term, commit, snapshot].every(isCount);
  return isWhole ? (state as unknown as SeenLog) : undefined;
};

/** The term of an entry; undefined if the entry is missing or compacted into the snapshot. */
export const termAt = ({ snapshot, log }: SeenLog, index: number): number | undefined =>
  log[index - snapshot - 1];

export const lastOf = ({ snapshot, log }: SeenLog): number => snapshot + log.length;
