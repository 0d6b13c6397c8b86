import { statesAt, type RunCheck, type PlainData, type StateChange, type Violation } from 'lockstep/kit';
import type { RaftLog } from './raft-log';

/** The observed state of a node. The log is a list of terms, because index and term identify an entry. */
export const observe = ({ role, term, commit, snapshot, entries }: RaftLog) => ({
  role,
  term,
  commit,
  before: snapshot.lastIndex,
  beforeTerm: snapshot.lastTerm,
  terms: entries.map((entry) => entry.term),
});

type Seen = ReturnType<typeof observe>;

const seenIn = ({ state }: StateChange): Seen | undefined => state as (Seen & PlainData) | undefined;

const broken = (rule: string, culprit: StateChange, message: string): Violation => ({
  rule,
  at: culprit.at,
  culprit,
  message,
});

/** Combines an entry's index and term into one number. */
const keyOf = (index: number, term: number): number => index * 1_000_000 + term;

/**
 * Log Matching (Ongaro and Ousterhout, 2014, Figure 3): logs that share an entry's index and term are
 * identical up to it. By induction, it is enough that such an entry always follows one of the same term.
 */
export const logMatching: RunCheck = ({ history }) => {
  const before = new Map<number, number>();
  for (const change of history) {
    const seen = seenIn(change);
    if (!seen) continue;
    let previous = seen.beforeTerm;
    for (const [i, term] of seen.terms.entries()) {
      const index = seen.before + 1 + i;
      const key = keyOf(index, term);
      const known = before.get(key) ?? previous;
      before.set(key, known);
      if (known !== previous)
        return broken(
          'log matching',
          change,
          `${change.node} has entry ${index} of term ${term}, like another node, but a different entry before it`,
        );
      previous = term;
    }
  }
  return undefined;
};

/** A committed entry's term, and the term in which it was first seen to be committed. */
interface Committed {
  readonly term: number;
  readonly seenIn: number;
}

/**
 * A committed entry is the same on all nodes forever (State Machine Safety), and leaders of later terms have
 * it (Leader Completeness).
 */
export const committedEntriesPersist: RunCheck = ({ history }) => {
  // Has gaps for entries that were compacted before they could be observed.
  const committed: (Committed | undefined)[] = [];
  for (const change of history) {
    const seen = seenIn(change);
    if (!seen) continue;
    const { term: now, commit, before, terms, role } = seen;
    const last = before + terms.length;
    if (commit > last)
      return broken(
        'commitment',
        change,
        `${change.node} has commit index ${commit}, but its log ends at ${last}`,
      );
    // Entry by entry, from the snapshot on.
    for (let index = before + 1; index <= Math.max(commit, committed.length - 1); index++) {
      const term = terms[index - before - 1];
      if (index <= commit && term !== undefined) committed[index] ??= { term, seenIn: now };
      const known = committed[index];
      if (!known || known.term === term) continue;
      if (index > commit && (role !== 'leader' || now <= known.seenIn)) continue;
      const own = term === undefined ? 'none' : `one of term ${term}`;
      const message = `entry ${index} was committed with term ${known.term}, and ${change.node}, ${role} in term ${now}, has ${own}`;
      return broken('commitment', change, message);
    }
  }
  return undefined;
};

/** Some time after the last fault, all nodes have the same commit index. */
export const agreement =
  (at: number): RunCheck =>
  (run) => {
    const commits = [...statesAt(run, at)].map(
      ([node, state]) => [node, (state as unknown as Seen).commit] as const,
    );
    const values = new Set(commits.map(([, commit]) => commit));
    if (run.failure || values.size === 1) return undefined;
    return {
      rule: 'agreement',
      at,
      message: 'the nodes still have different commit indexes long after the last fault',
      expected: 'the same commit index on all nodes',
      received: commits.map(([node, commit]) => `${node}: ${commit}`).join(', '),
    };
  };
