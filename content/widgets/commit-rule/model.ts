import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';

/*
 * Raft's log on three nodes, the fewest on which Figure 8 of the paper can happen (Ongaro and Ousterhout, 2014,
 * §5.3 and §5.4). Messages between running nodes arrive at once, a candidate takes the next unused term, and each
 * new leader appends one entry.
 */

export const nodeIds = [1, 2, 3] as const;
export type NodeId = (typeof nodeIds)[number];
const majority = 2;
/** The number of entries that fit in the figure. */
export const maxEntries = 7;
const maxMoves = 100;

/** Start an election, send the leader's next entry, crash or restart. */
export type Action = 'e' | 's' | 'c' | 'r';
export interface Move {
  readonly action: Action;
  readonly node: NodeId;
}

const isMoves = (value: unknown): value is string =>
  typeof value === 'string' && /^([escr][123])*$/.test(value) && value.length <= 2 * maxMoves;

/** The moves so far, such as `c1e2`: n1 crashes, then n2 starts an election. */
const moves: Knob<string> = {
  start: '',
  holds: isMoves,
  read: (text) => [text].find(isMoves),
  tell: (value) => value,
};

export const knobs = { rule: choiceKnob<Rule>('off', ['off', 'on']), moves };
export type State = StateOf<typeof knobs>;
/** Whether a leader counts replicas only for entries of its own term. */
export type Rule = 'off' | 'on';

/** The term of each entry. Index 1 is at position 0. */
export type Log = readonly number[];
type PerNode<T> = Readonly<Record<NodeId, T>>;

export type Outcome =
  | { readonly kind: 'start' }
  | { readonly kind: 'crashed' | 'restarted'; readonly node: NodeId }
  | { readonly kind: 'won' | 'defeated'; readonly node: NodeId; readonly refusedBy: readonly NodeId[] }
  | {
      readonly kind: 'sent';
      readonly node: NodeId;
      readonly index: number;
      /** The entries that the follower deleted, from `index` onwards. */
      readonly deleted: Log;
      readonly commits: boolean;
    };

export interface Cluster {
  readonly term: number;
  readonly leader: NodeId | undefined;
  readonly isUp: PerNode<boolean>;
  readonly logs: PerNode<Log>;
  /** The leader's `matchIndex` for each node, including itself. */
  readonly match: PerNode<number>;
  /** Every entry that some leader has declared committed. No node has this list; it is there to judge them. */
  readonly committed: Log;
  /** The index of a committed entry that a node has overwritten. That ends the run. */
  readonly lost: number | undefined;
  /** What the last move did. */
  readonly outcome: Outcome;
}

export const start: Cluster = {
  term: 2,
  leader: 1,
  isUp: { 1: true, 2: true, 3: true },
  logs: { 1: [1, 2], 2: [1], 3: [1] },
  match: { 1: 2, 2: 1, 3: 1 },
  committed: [1],
  lost: undefined,
  outcome: { kind: 'start' },
};

export const lastTerm = (log: Log): number => log.at(-1) ?? 0;

/** The election restriction: a voter refuses a candidate whose log is less up to date than its own. */
const grantsVote = (voter: Log, candidate: Log): boolean =>
  lastTerm(candidate) === lastTerm(voter)
    ? candidate.length >= voter.length
    : lastTerm(candidate) > lastTerm(voter);

/** Why a move is impossible, or undefined if it is possible. */
export function obstacle(cluster: Cluster, { action, node }: Move): string | undefined {
  const { leader, isUp, logs, match, lost } = cluster;
  if (lost !== undefined) return 'A committed entry has been lost, which ends the run.';
  if (action === 'r') return isUp[node] ? `n${node} is already running.` : undefined;
  if (!isUp[node]) return `n${node} is down. Restart it first.`;
  if (action === 'c') return undefined;
  if (node === leader) return `n${node} is the leader.`;
  if (action === 's') {
    if (leader === undefined) return 'Only a leader sends entries. Elect one first.';
    return match[node] === logs[leader].length ? `n${node} has all of the leader’s entries.` : undefined;
  }
  if (leader !== undefined)
    return `n${node} starts no election while it receives heartbeats from n${leader}.`;
  return logs[node].length === maxEntries
    ? `The figure has no room for more entries of n${node}.`
    : undefined;
}

/** Makes a move that has no `obstacle`. */
export function step(cluster: Cluster, { action, node }: Move, rule: Rule): Cluster {
  if (action === 'e') return holdElection(cluster, node);
  if (action === 's') return sendEntry(cluster, node, rule);
  return {
    ...cluster,
    leader: cluster.leader === node ? undefined : cluster.leader,
    isUp: { ...cluster.isUp, [node]: action === 'r' },
    outcome: { kind: action === 'r' ? 'restarted' : 'crashed', node },
  };
}

function holdElection(cluster: Cluster, node: NodeId): Cluster {
  const { logs, isUp } = cluster;
  const term = cluster.term + 1;
  const voters = nodeIds.filter((voter) => isUp[voter]);
  const refusedBy = voters.filter((voter) => !grantsVote(logs[voter], logs[node]));
  if (voters.length - refusedBy.length < majority)
    return { ...cluster, term, outcome: { kind: 'defeated', node, refusedBy } };
  const log = [...logs[node], term];
  return {
    ...cluster,
    term,
    leader: node,
    logs: { ...logs, [node]: log },
    match: { 1: 0, 2: 0, 3: 0, [node]: log.length },
    outcome: { kind: 'won', node, refusedBy },
  };
}

/** The leader backs up until the consistency check passes, and sends the one entry that follows. */
function sendEntry(cluster: Cluster, node: NodeId, rule: Rule): Cluster {
  const { leader = node, logs, term, committed } = cluster;
  const source = logs[leader];
  const target = logs[node];
  let prevIndex = source.length - 1;
  while (prevIndex > 0 && target[prevIndex - 1] !== source[prevIndex - 1]) prevIndex -= 1;
  const index = prevIndex + 1;
  const deleted = target.slice(prevIndex);
  const match = { ...cluster.match, [node]: index };
  const replicas = nodeIds.filter((id) => match[id] >= index).length;
  const isLost = deleted.length > 0 && deleted[0] === committed[prevIndex];
  const commits =
    index > committed.length && replicas >= majority && (rule === 'off' || source[prevIndex] === term);
  return {
    ...cluster,
    logs: { ...logs, [node]: [...target.slice(0, prevIndex), ...source.slice(prevIndex, index)] },
    match,
    committed: commits ? [...committed, ...source.slice(committed.length, index)] : committed,
    lost: isLost ? index : undefined,
    outcome: { kind: 'sent', node, index, deleted, commits },
  };
}

export const formatMove = ({ action, node }: Move): string => `${action}${node}`;

/** Plays the moves up to the first impossible one. `played` is that part of them. */
export function replay({ rule, moves }: State): { cluster: Cluster; played: string } {
  let cluster = start;
  let played = '';
  for (const [action, node] of moves.match(/../g) ?? []) {
    const move = { action: action as Action, node: Number(node) as NodeId };
    if (obstacle(cluster, move)) break;
    cluster = step(cluster, move, rule);
    played += formatMove(move);
  }
  return { cluster, played };
}
