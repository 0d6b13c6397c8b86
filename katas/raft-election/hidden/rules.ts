import type { RunCheck, PlainData, StateChange } from 'lockstep/kit';
import type { observe } from './lab';
import type { LogEnd } from './raft-node';

type Seen = ReturnType<typeof observe>;

const seenIn = ({ state }: StateChange): Seen | undefined => state as (Seen & PlainData) | undefined;

/**
 * All nodes that know the leader of a term agree on it. This detects a second leader even if it crashes
 * before its own state is observed.
 */
export const oneKnownLeader: RunCheck = ({ history }) => {
  const leaders = new Map<number, string>();
  for (const change of history) {
    const { term, leader } = seenIn(change) ?? { term: 0, leader: null };
    if (leader === null) continue;
    const known = leaders.get(term) ?? leader;
    leaders.set(term, known);
    if (known === leader) continue;
    return {
      rule: 'one known leader',
      at: change.at,
      culprit: change,
      message: `${change.node} believes that ${leader} leads term ${term}, but ${known} already did`,
      expected: `only ${known} leads term ${term}`,
      received: `${leader} does`,
    };
  }
  return undefined;
};

const isAsGood = (one: LogEnd, other: LogEnd): boolean =>
  one.lastLogTerm > other.lastLogTerm ||
  (one.lastLogTerm === other.lastLogTerm && one.lastLogIndex >= other.lastLogIndex);

/** A leader’s log is at least as up to date as those of a majority, so it has all committed entries (§5.4.1). */
export const leadersHaveTheLog =
  (logOf: (node: string) => LogEnd): RunCheck =>
  ({ history, schedule: { nodes } }) => {
    for (const change of history) {
      const { at, node } = change;
      if (seenIn(change)?.role !== 'leader') continue;
      const better = nodes.filter((other) => !isAsGood(logOf(node), logOf(other)));
      if (2 * better.length < nodes.length) continue;
      return {
        rule: 'election restriction',
        at,
        culprit: change,
        message: `${node} is leader, although the logs of ${better.join(', ')} are more up to date`,
        expected: 'a leader whose log is at least as up to date as those of a majority',
        received: `${node}, with fewer entries or earlier terms than ${better.length} of ${nodes.length}`,
      };
    }
    return undefined;
  };
