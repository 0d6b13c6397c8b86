import type { RunCheck, PlainData, StateChange } from 'lockstep/kit';
import type { observe } from './lab';
import type { LogEnd } from './raft-node';

type Seen = ReturnType<typeof observe>;

const seenIn = ({ state }: StateChange): Seen | undefined => state as (Seen & PlainData) | undefined;

/**
 * All who know the leader of a term know the same one. It shows a second leader even if that one crashes before anyone
 * has seen it lead.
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
      message: `${change.node} takes ${leader} for the leader of term ${term}, which was ${known} before`,
      expected: `${known} and nobody else leads term ${term}`,
      received: `${leader} does`,
    };
  }
  return undefined;
};

const isAsGood = (one: LogEnd, other: LogEnd): boolean =>
  one.lastLogTerm > other.lastLogTerm ||
  (one.lastLogTerm === other.lastLogTerm && one.lastLogIndex >= other.lastLogIndex);

/** Whoever leads has a log as good as those of a majority: what is committed is in it (section 5.4.1). */
export const leadersHaveTheLog =
  (logOf: (node: string) => LogEnd): RunCheck =>
  ({ history, schedule: { nodes } }) => {
    for (const change of history) {
      const { at, node } = change;
      if (seenIn(change)?.role !== 'leader') continue;
      const better = nodes.filter((other) => !isAsGood(logOf(node), logOf(other)));
      if (2 * better.length < nodes.length) continue;
      return {
        rule: 'the log of leaders',
        at,
        message: `${node} leads, though the logs of ${better.join(', ')} go further than its own`,
        expected: 'a leader whose log goes as far as those of a majority',
        received: `${node}, with fewer entries or earlier terms than ${better.length} of ${nodes.length}`,
      };
    }
    return undefined;
  };
