import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** The node that crashes. */
  who: choiceKnob('coordinator', ['nobody', 'coordinator', 'payments']),
  /** The time of the crash, after the coordinator sends `prepare`. */
  atMs: numberKnob(120, evenly(10, 280, 10)),
  /** Whether the node restarts 400 ms later. */
  back: choiceKnob('no', ['no', 'yes']),
};
export type State = StateOf<typeof knobs>;

export type Participant = 'stock' | 'payments';
export type NodeName = 'coordinator' | Participant;
type Decision = 'commit' | 'abort';
export const participants: readonly Participant[] = ['stock', 'payments'];

/** In ms. */
export const timing = { end: 800, restart: 400, write: 20, timeout: 300, stock: 40, payments: 60 };

interface Message {
  from: NodeName;
  to: NodeName;
  type: 'prepare' | 'yes' | 'ask' | Decision;
  sentAt: number;
  arrivesAt: number;
  lost: boolean;
}

export interface ParticipantState {
  /** When its rows were locked and unlocked. Without `to`, they are still locked. */
  lockedAt?: number;
  unlockedAt?: number;
  /** When it logged its yes vote. From then on, it cannot decide alone. */
  preparedAt?: number;
  outcome?: Decision;
}

export interface Simulation {
  messages: Message[];
  participantStates: Record<Participant, ParticipantState>;
  /** The decision in the coordinator's log, and when it was written. */
  decision?: { outcome: Decision; at: number };
}

/** Simulates two-phase commit with presumed abort, message by message, with at most one crash. */
export function simulate({ who, atMs: crash, back }: State): Simulation {
  const result: Simulation = { messages: [], participantStates: { stock: {}, payments: {} } };
  const { messages, participantStates } = result;
  const restartAt = back === 'yes' ? crash + timing.restart : Infinity;
  const events: { at: number; action: () => void }[] = [];
  const schedule = (time: number, action: () => void) => events.push({ at: time, action });
  /** Schedules work that `node` starts now and finishes at `time`, unless it crashes in between. */
  const work = (node: NodeName, now: number, time: number, action: () => void) => {
    if (who !== node || crash <= now || crash > time) schedule(time, action);
  };

  const send = (from: NodeName, to: NodeName, type: Message['type'], sentAt: number) => {
    const arrivesAt = sentAt + timing[from === 'coordinator' ? (to as Participant) : from];
    const lost = who === to && arrivesAt >= crash && arrivesAt < restartAt;
    messages.push({ from, to, type, sentAt, arrivesAt, lost });
    if (!lost)
      schedule(arrivesAt, () =>
        to === 'coordinator'
          ? coordinatorReceive(from as Participant, type, arrivesAt)
          : participantReceive(to, type, arrivesAt),
      );
  };

  const votes = new Set<Participant>();
  const coordinatorReceive = (from: Participant, type: Message['type'], now: number) => {
    if (type === 'ask') {
      if (result.decision) send('coordinator', from, result.decision.outcome, now);
      return;
    }
    votes.add(from);
    if (votes.size === participants.length) decide('commit', now);
  };
  const decide = (outcome: Decision, now: number) => {
    if (result.decision) return;
    const written = now + timing.write;
    work('coordinator', now, written, () => {
      result.decision = { outcome, at: written };
      broadcast(outcome, written);
    });
  };
  /** Notifies the participants one at a time, so that a crash can happen in between. */
  const broadcast = (outcome: Decision, now: number) => {
    send('coordinator', 'stock', outcome, now);
    work('coordinator', now, now + 20, () => send('coordinator', 'payments', outcome, now + 20));
  };

  const participantReceive = (node: Participant, type: Message['type'], now: number) => {
    const participant = participantStates[node];
    if (type === 'prepare') {
      participant.lockedAt = now;
      work(node, now, now + timing.write, () => {
        participant.preparedAt = now + timing.write;
        send(node, 'coordinator', 'yes', participant.preparedAt);
      });
    } else if (participant.outcome === undefined && (type === 'commit' || type === 'abort')) {
      participant.outcome = type;
      if (participant.lockedAt !== undefined) participant.unlockedAt = now;
    }
  };

  for (const node of participants) send('coordinator', node, 'prepare', 0);
  work('coordinator', 0, timing.timeout, () => decide('abort', timing.timeout));
  if (who === 'payments') {
    schedule(crash, () => {
      const participant = participantStates.payments;
      if (participant.preparedAt !== undefined) return; // the vote and its locks survive in the log
      participant.outcome = 'abort';
      if (participant.lockedAt !== undefined) participant.unlockedAt = crash;
    });
    schedule(restartAt, () => {
      if (participantStates.payments.outcome === undefined) send('payments', 'coordinator', 'ask', restartAt);
    });
  }
  if (who === 'coordinator')
    schedule(restartAt, () => {
      result.decision ??= { outcome: 'abort', at: restartAt };
      broadcast(result.decision.outcome, restartAt);
    });

  for (;;) {
    events.sort((a, b) => a.at - b.at);
    const next = events.shift();
    if (!next || next.at > timing.end) return result;
    next.action();
  }
}
