import { ballotOf, type Ballot } from './raft-safety.ts';
import {
  requireHistory,
  statesAt,
  type RunCheck,
  type Run,
  type StateChange,
  type Violation,
} from '../run.ts';
import { healedAt, type Schedule } from '../schedule.ts';

/**
 * The nodes that are available at the end. Empty if there is a permanent fault other than a crash or pause.
 */
const survivors = ({ nodes, faults = [] }: Schedule): readonly string[] => {
  const permanent = faults.filter((fault) => fault.for === undefined);
  const lost = permanent.map((fault) =>
    fault.kind === 'crash' || fault.kind === 'pause' ? fault.node : undefined,
  );
  return lost.includes(undefined) ? [] : nodes.filter((node) => !lost.includes(node));
};

const ballotsAt = (run: Run, time: number, nodes: readonly string[]): ReadonlyMap<string, Ballot> => {
  const ballots = new Map<string, Ballot>();
  for (const [node, state] of statesAt(run, time)) {
    const ballot = ballotOf(state);
    if (ballot && nodes.includes(node)) ballots.set(node, ballot);
  }
  return ballots;
};

/** The survivors' highest term, if it has a leader and a majority of the cluster. */
const settledTerm = (ballots: readonly Ballot[], clusterSize: number): number | undefined => {
  const term = Math.max(...ballots.map((ballot) => ballot.term));
  const inTerm = ballots.filter((ballot) => ballot.term === term);
  const hasLeader = inTerm.some(({ role }) => role === 'leader');
  return hasLeader && inTerm.length > clusterSize / 2 ? term : undefined;
};

const formatBallots = (ballots: ReadonlyMap<string, Ballot>): string =>
  [...ballots].map(([node, { role, term }]) => `${node} ${role} in term ${term}`).join(', ') ||
  'no node is up';

const rule = 'leadership after healing';

const noLeader = (deadline: number, ballots: ReadonlyMap<string, Ballot>): Violation => ({
  rule,
  at: deadline,
  message: `no leader by ${deadline} ms, although all faults have ended`,
  expected: 'a leader, and a majority in its term',
  received: formatBallots(ballots),
});

const newTerm = (culprit: StateChange, term: number): Violation => ({
  rule,
  at: culprit.at,
  culprit,
  message: `${culprit.node} started a new term, although the leader of term ${term} was healthy`,
  expected: `all nodes stay in term ${term}`,
  received: `${culprit.node} moves to a later term`,
});

/**
 * Checks the liveness of leader election: `within` ms of virtual time after the last fault has ended, a
 * leader and a majority are in the same term, and no new term starts afterwards. A run passes if it ends
 * sooner or if its permanent faults leave no majority.
 */
export const leadershipAfterHealing =
  (within: number): RunCheck =>
  (run) => {
    requireHistory(run, rule);
    const { schedule, history, failure } = run;
    const deadline = healedAt(schedule) + within;
    const alive = survivors(schedule);
    const size = schedule.nodes.length;
    if (failure || schedule.until < deadline || alive.length <= size / 2) return undefined;
    const ballots = ballotsAt(run, deadline, alive);
    const term = settledTerm([...ballots.values()], size);
    if (term === undefined) return noLeader(deadline, ballots);
    const later = history.find(({ at, state }) => at > deadline && (ballotOf(state)?.term ?? 0) > term);
    return later && newTerm(later, term);
  };
