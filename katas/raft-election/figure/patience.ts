import { roleOf, termOf } from '../../../src/figures/timeline/ballot.ts';
import type { Trace, TraceEvent } from '../../../src/kit/sim/trace.ts';
import { grantedIn, sendingOf, termIn, type Broken, type Rule } from './rule.ts';

/** The range of the election timeout, and the heartbeat interval, in ms. */
const WAIT = { least: 150, most: 299, leader: 50 };

/** What the trace reveals about one node's timers. */
interface Waiting {
  isUp: boolean;
  /** When it last resumed; `Infinity` while it is paused. */
  awakeSince: number;
  leads: boolean;
  term: number;
  /** The term of its last election. */
  stoodIn: number;
  /** When it last had to reset its timer, and why. */
  since: number;
  reason: string;
  allowance: number;
}

const tellLate = (node: string, { leads }: Waiting): string =>
  leads
    ? `${node} leads and says nothing for more than ${WAIT.leader} ms. The others will take it for dead.`
    : `${node} has heard of no leader for ${WAIT.most + 1} ms and does not stand for election.`;

const stood = 'it stood before';

const judgeStanding = (node: string, term: number, at: number, waiting: Waiting): Broken | undefined => {
  const waited = at - waiting.since;
  if (waited < WAIT.least) {
    const message = `${node} stands for election ${waited} ms after ${waiting.reason}. Who waits less than ${WAIT.least} ms deposes healthy leaders.`;
    return { message, nodes: [node] };
  }
  if (term > waiting.stoodIn) return undefined;
  const message = `${node} stands again in term ${term}. Votes of two elections add up unless each has a term of its own.`;
  return { message, nodes: [node] };
};

/** Why an event makes a node reset its timer, if it does. */
const reasonIn = (event: TraceEvent, trace: Trace, { term, leads }: Waiting): string | undefined => {
  if (event.kind === 'start' || event.kind === 'restart') return 'it started';
  if (event.kind === 'send') {
    if (termIn(event.message, 'append') !== undefined) return 'it led';
    return grantedIn(event.message) === undefined ? undefined : `it voted for ${event.to}`;
  }
  if (event.kind === 'state') return leads !== (roleOf(event.state) === 'leader') ? 'it led' : undefined;
  const sending = sendingOf(trace, event);
  const isCurrent = (termIn(sending?.message, 'append') ?? -1) >= term;
  return sending && isCurrent ? `it heard from ${sending.node}, its leader` : undefined;
};

const update = (waiting: Waiting, event: TraceEvent, trace: Trace): void => {
  const reason = reasonIn(event, trace, waiting);
  if (reason !== undefined) Object.assign(waiting, { since: event.at, reason });
  if (event.kind === 'start' || event.kind === 'restart') waiting.isUp = true;
  if (event.kind === 'crash') Object.assign(waiting, { isUp: false, leads: false });
  if (event.kind === 'pause') waiting.awakeSince = Infinity;
  if (event.kind === 'resume') waiting.awakeSince = event.at;
  if (event.kind !== 'state') return;
  waiting.leads = roleOf(event.state) === 'leader';
  waiting.term = termOf(event.state) ?? 0;
};

/** How late a node may act, in ms: injected slowness is not a bug in its code. */
const allowanceFor = (node: string, { schedule: { faults = [] } }: Trace): number =>
  faults.reduce((sum, fault) => sum + (fault.kind === 'slow' && fault.node === node ? 2 * fault.by : 0), 0);

/** The latest time by which a node must start an election or send a heartbeat. */
const deadlineOf = ({ isUp, leads, since, awakeSince, allowance }: Waiting): number =>
  isUp ? Math.max(since, awakeSince) + (leads ? WAIT.leader : WAIT.most) + allowance : Infinity;

const newWaiting = (allowance: number): Waiting => ({
  isUp: false,
  awakeSince: 0,
  leads: false,
  term: 0,
  stoodIn: 0,
  since: 0,
  reason: '',
  allowance,
});

/**
 * No node starts an election too early, which deposes a healthy leader, or too late, which leaves the cluster
 * without one.
 */
export const patience = (trace: Trace): Rule => {
  const all = new Map(trace.schedule.nodes.map((id) => [id, newWaiting(allowanceFor(id, trace))]));
  return (event) => {
    const late = [...all].find(([, waiting]) => event.at > deadlineOf(waiting));
    if (late) return { at: deadlineOf(late[1]) + 1, message: tellLate(...late), nodes: [late[0]] };
    const waiting = event.node === undefined ? undefined : all.get(event.node);
    if (event.node === undefined || !waiting) return undefined;
    const term = event.kind === 'send' ? termIn(event.message, 'request-vote') : undefined;
    const isFirst = waiting.reason !== stood || waiting.since !== event.at;
    const broken =
      term !== undefined && isFirst ? judgeStanding(event.node, term, event.at, waiting) : undefined;
    if (term !== undefined) Object.assign(waiting, { stoodIn: term, since: event.at, reason: stood });
    update(waiting, event, trace);
    return broken;
  };
};

/** A correct node draws this many equal timeouts in a row less than once in a billion times. */
const ODD = 6;

/** Every election timeout is drawn at random: candidates with equal timeouts split the vote repeatedly. */
export const freshWaits = (): Rule => {
  const last = new Map<string, { ms: number; times: number }>();
  return (event) => {
    if (event.kind !== 'set-timer' || event.ms < WAIT.least) return undefined;
    const before = last.get(event.node);
    const times = before?.ms === event.ms ? before.times + 1 : 1;
    last.set(event.node, { ms: event.ms, times });
    if (times < ODD) return undefined;
    const message = `${event.node} has waited ${event.ms} ms ${ODD} times in a row. Without a new random wait each time, candidates meet again and again.`;
    return { message, nodes: [event.node] };
  };
};
