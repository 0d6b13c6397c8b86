import type { Alarm } from '../../../src/figures/cluster/played.ts';
import type { Trace, TraceEvent } from '../../../src/kit/sim/trace.ts';
import { followersReturn, leadersWon, oneLeader, winnersLead } from './leaders.ts';
import { freshWaits, patience } from './patience.ts';
import type { Rule } from './rule.ts';
import { joinedTerms, risingTerms } from './terms.ts';
import { noVoteKept, oneVote } from './votes.ts';

const rulesFor = (trace: Trace): Rule[] => [
  risingTerms(),
  oneVote(),
  followersReturn(),
  leadersWon(trace),
  winnersLead(trace),
  joinedTerms(trace),
  noVoteKept(trace),
  patience(trace),
  freshWaits(),
];

/**
 * A synthetic last event for a run that was not aborted, so that deadlines missed after the last real event
 * are detected.
 */
const endOf = ({ schedule, events }: Trace): TraceEvent[] => {
  const last = events.at(-1)?.kind;
  const isCut = last === 'throw' || last === 'exhausted';
  return isCut ? [] : [{ at: schedule.until, kind: 'exhausted', reason: 'the end' }];
};

const firstBroken = (trace: Trace, rules: readonly Rule[]): Alarm[] => {
  for (const event of [...trace.events, ...endOf(trace)])
    for (const rule of rules) {
      const broken = rule(event);
      if (broken) return [{ at: event.at, ...broken }];
    }
  return [];
};

/** The first violation in a run, and its worst possible consequence if that occurs: a second leader in one term. */
export const judge = (trace: Trace): readonly Alarm[] =>
  [...firstBroken(trace, rulesFor(trace)), ...firstBroken(trace, [oneLeader()])].sort((a, b) => a.at - b.at);
