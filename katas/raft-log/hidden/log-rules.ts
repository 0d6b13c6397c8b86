import { statesAt, type RunCheck, type PlainData, type StateChange, type Violation } from 'lockstep/kit';
import type { RaftLog } from './raft-log';

/** What of a node is looked at: its log by the terms of the entries, for index and term say which entry it is. */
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

const broken = (rule: string, { at }: StateChange, message: string): Violation => ({ rule, at, message });

/** One number for an entry's place and term. */
const keyOf = (index: number, term: number): number => index * 1_000_000 + term;

/**
 * Log matching (Ongaro and Ousterhout, 2014, figure 3): logs that have an entry of the same index and term are the same up
 * to there. That is so if such an entry always follows one of the same term.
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
          `${change.node} has an entry ${index} of term ${term}, as another has, but not the same before it`,
        );
      previous = term;
    }
  }
  return undefined;
};

/** An entry that is committed: its term, and the term in which that was first seen. */
interface Committed {
  readonly term: number;
  readonly seenIn: number;
}

/**
 * What is committed is so for all, and for ever (state machine safety), and leaders of later terms have it (leader
 * completeness).
 */
export const committedForEver: RunCheck = ({ history }) => {
  // Has gaps where nobody was seen with an entry before a snapshot took its place.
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
        `${change.node} takes entry ${commit} for committed, and has ${last}`,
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

/** Some time after all faults, every node has committed the same. */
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
      message: 'the faults are over for long, and the nodes have not committed the same',
      expected: 'one last committed entry',
      received: commits.map(([node, commit]) => `${node}: ${commit}`).join(', '),
    };
  };
