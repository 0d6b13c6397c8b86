import { roleOf, termOf } from 'lockstep/figures/timeline/ballot.ts';
import type { Trace, TraceEvent } from 'lockstep/kit';
import { grantedVoteTerm, sendEventOf, messageTerm, type Violation, type Invariant } from './events.ts';

/** The range of the election timeout, and the heartbeat interval, in ms. */
const TIMEOUT = { min: 150, max: 299, heartbeat: 50 };

/** What the trace reveals about one node's timers. */
interface TimerState {
  isUp: boolean;
  /** When it last resumed; `Infinity` while it is paused. */
  resumedAt: number;
  isLeader: boolean;
  term: number;
  /** The term of its last election. */
  electionTerm: number;
  /** When it last had to reset its timer, and why. */
  resetAt: number;
  reason: string;
  allowance: number;
}

const describeMissedDeadline = (node: string, { isLeader }: TimerState): string =>
  isLeader
    ? `${node} is leader and sends no heartbeat for more than ${TIMEOUT.heartbeat} ms. The others will assume that it has failed.`
    : `${node} has not heard from a leader for ${TIMEOUT.max + 1} ms and does not start an election.`;

const STARTED_ELECTION = 'its previous election';

const checkElectionStart = (
  node: string,
  term: number,
  at: number,
  timer: TimerState,
): Violation | undefined => {
  const waited = at - timer.resetAt;
  if (waited < TIMEOUT.min) {
    const message = `${node} starts an election ${waited} ms after ${timer.reason}. A timeout below ${TIMEOUT.min} ms deposes healthy leaders.`;
    return { message, nodes: [node] };
  }
  if (term > timer.electionTerm) return undefined;
  const message = `${node} starts a second election in term ${term}. Each election needs its own term, or votes from both are added up.`;
  return { message, nodes: [node] };
};

/** Why an event makes a node reset its timer, if it does. */
const resetReason = (event: TraceEvent, trace: Trace, { term, isLeader }: TimerState): string | undefined => {
  if (event.kind === 'start' || event.kind === 'restart') return 'it started';
  if (event.kind === 'send') {
    if (messageTerm(event.message, 'append') !== undefined) return 'it was leader';
    return grantedVoteTerm(event.message) === undefined ? undefined : `it voted for ${event.to}`;
  }
  if (event.kind === 'state')
    return isLeader !== (roleOf(event.state) === 'leader') ? 'it was leader' : undefined;
  const sent = sendEventOf(trace, event);
  const isCurrent = (messageTerm(sent?.message, 'append') ?? -1) >= term;
  return sent && isCurrent ? `it heard from ${sent.node}, its leader` : undefined;
};

const updateTimer = (timer: TimerState, event: TraceEvent, trace: Trace): void => {
  const reason = resetReason(event, trace, timer);
  if (reason !== undefined) Object.assign(timer, { resetAt: event.at, reason });
  if (event.kind === 'start' || event.kind === 'restart') timer.isUp = true;
  if (event.kind === 'crash') Object.assign(timer, { isUp: false, isLeader: false });
  if (event.kind === 'pause') timer.resumedAt = Infinity;
  if (event.kind === 'resume') timer.resumedAt = event.at;
  if (event.kind !== 'state') return;
  timer.isLeader = roleOf(event.state) === 'leader';
  timer.term = termOf(event.state) ?? 0;
};

/** How late a node may act, in ms: injected slowness is not a bug in its code. */
const allowanceFor = (node: string, { schedule: { faults = [] } }: Trace): number =>
  faults.reduce((sum, fault) => sum + (fault.kind === 'slow' && fault.node === node ? 2 * fault.by : 0), 0);

/** The latest time by which a node must start an election or send a heartbeat. */
const deadlineOf = ({ isUp, isLeader, resetAt, resumedAt, allowance }: TimerState): number =>
  isUp ? Math.max(resetAt, resumedAt) + (isLeader ? TIMEOUT.heartbeat : TIMEOUT.max) + allowance : Infinity;

const initialTimer = (allowance: number): TimerState => ({
  isUp: false,
  resumedAt: 0,
  isLeader: false,
  term: 0,
  electionTerm: 0,
  resetAt: 0,
  reason: '',
  allowance,
});

/**
 * No node starts an election too early, which deposes a healthy leader, or too late, which leaves the cluster
 * without one.
 */
export const timeoutsRespected = (trace: Trace): Invariant => {
  const timers = new Map(trace.schedule.nodes.map((id) => [id, initialTimer(allowanceFor(id, trace))]));
  return (event) => {
    const late = [...timers].find(([, timer]) => event.at > deadlineOf(timer));
    if (late)
      return { at: deadlineOf(late[1]) + 1, message: describeMissedDeadline(...late), nodes: [late[0]] };
    const timer = event.node === undefined ? undefined : timers.get(event.node);
    if (event.node === undefined || !timer) return undefined;
    const term = event.kind === 'send' ? messageTerm(event.message, 'request-vote') : undefined;
    const isFirst = timer.reason !== STARTED_ELECTION || timer.resetAt !== event.at;
    const violation =
      term !== undefined && isFirst ? checkElectionStart(event.node, term, event.at, timer) : undefined;
    if (term !== undefined)
      Object.assign(timer, { electionTerm: term, resetAt: event.at, reason: STARTED_ELECTION });
    updateTimer(timer, event, trace);
    return violation;
  };
};

/** A correct node draws this many equal timeouts in a row less than once in a billion times. */
const MAX_REPEATS = 6;

/** Every election timeout is drawn at random: candidates with equal timeouts split the vote repeatedly. */
export const timeoutsRandomised = (): Invariant => {
  const last = new Map<string, { ms: number; times: number }>();
  return (event) => {
    if (event.kind !== 'set-timer' || event.ms < TIMEOUT.min) return undefined;
    const before = last.get(event.node);
    const times = before?.ms === event.ms ? before.times + 1 : 1;
    last.set(event.node, { ms: event.ms, times });
    if (times < MAX_REPEATS) return undefined;
    const message = `${event.node} has used a timeout of ${event.ms} ms ${MAX_REPEATS} times in a row. Without a new random timeout each time, split votes repeat.`;
    return { message, nodes: [event.node] };
  };
};
