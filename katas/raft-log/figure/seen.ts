import { isRecord } from '../../../src/figures/timeline/checks.ts';
import type { PlainData } from '../../../src/kit/sim/plain.ts';

/** What is seen of a node's log. */
export interface SeenLog {
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  /** The last entry that its snapshot stands for. */
  readonly snapshot: number;
  /** The terms of the entries after it. */
  readonly log: readonly number[];
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** The log in what is seen of a node; undefined if that has none. A learner's code was near it. */
export const seenLog = (state: PlainData | undefined): SeenLog | undefined => {
  if (!isRecord(state) || !Array.isArray(state['log']) || !state['log'].every(isCount)) return undefined;
  const { role, term, commit, snapshot } = state;
  const isWhole = typeof role === 'string' && [term, commit, snapshot].every(isCount);
  return isWhole ? (state as unknown as SeenLog) : undefined;
};

/** The term of an entry; undefined if there is none, or only a snapshot that stands for it. */
export const termAt = ({ snapshot, log }: SeenLog, index: number): number | undefined =>
  log[index - snapshot - 1];

export const lastOf = ({ snapshot, log }: SeenLog): number => snapshot + log.length;
