import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob } from '../../../src/figures/parts/knobs.ts';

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
export type Node = 'coordinator' | Participant;
export type Outcome = 'commit' | 'abort';
export const participants: readonly Participant[] = ['stock', 'payments'];

/** In ms. */
export const times = { end: 800, restart: 400, write: 20, timeout: 300, stock: 40, payments: 60 };

export interface Message {
  from: Node;
  to: Node;
  says: 'prepare' | 'yes' | 'ask' | Outcome;
  sent: number;
  arrives: number;
  lost: boolean;
}

export interface Held {
  /** When its rows were locked and unlocked. Without `to`, they are still locked. */
  from?: number;
  to?: number;
  /** When it logged its yes vote. From then on, it cannot decide alone. */
  prepared?: number;
  outcome?: Outcome;
}

export interface Run {
  messages: Message[];
  held: Record<Participant, Held>;
  /** The decision in the coordinator's log, and when it was written. */
  decision?: { is: Outcome; at: number };
}

/** Simulates two-phase commit with presumed abort, message by message, with at most one crash. */
export function run({ who, atMs: crash, back }: State): Run {
  const result: Run = { messages: [], held: { stock: {}, payments: {} } };
  const { messages, held } = result;
  const isBack = back === 'yes' ? crash + times.restart : Infinity;
  const events: { at: number; act: () => void }[] = [];
  const at = (time: number, act: () => void) => events.push({ at: time, act });
  /** Schedules work that `node` starts now and finishes at `time`, unless it crashes in between. */
  const work = (node: Node, now: number, time: number, act: () => void) => {
    if (who !== node || crash <= now || crash > time) at(time, act);
  };

  const send = (from: Node, to: Node, says: Message['says'], sent: number) => {
    const arrives = sent + times[from === 'coordinator' ? (to as Participant) : from];
    const lost = who === to && arrives >= crash && arrives < isBack;
    messages.push({ from, to, says, sent, arrives, lost });
    if (!lost)
      at(arrives, () =>
        to === 'coordinator' ? hear(from as Participant, says, arrives) : obey(to, says, arrives),
      );
  };

  const votes = new Set<Participant>();
  const hear = (from: Participant, says: Message['says'], now: number) => {
    if (says === 'ask') {
      if (result.decision) send('coordinator', from, result.decision.is, now);
      return;
    }
    votes.add(from);
    if (votes.size === participants.length) decide('commit', now);
  };
  const decide = (is: Outcome, now: number) => {
    if (result.decision) return;
    const written = now + times.write;
    work('coordinator', now, written, () => {
      result.decision = { is, at: written };
      announce(is, written);
    });
  };
  /** Notifies the participants one at a time, so that a crash can happen in between. */
  const announce = (is: Outcome, now: number) => {
    send('coordinator', 'stock', is, now);
    work('coordinator', now, now + 20, () => send('coordinator', 'payments', is, now + 20));
  };

  const obey = (node: Participant, says: Message['says'], now: number) => {
    const mine = held[node];
    if (says === 'prepare') {
      mine.from = now;
      work(node, now, now + times.write, () => {
        mine.prepared = now + times.write;
        send(node, 'coordinator', 'yes', mine.prepared);
      });
    } else if (mine.outcome === undefined && (says === 'commit' || says === 'abort')) {
      mine.outcome = says;
      if (mine.from !== undefined) mine.to = now;
    }
  };

  for (const node of participants) send('coordinator', node, 'prepare', 0);
  work('coordinator', 0, times.timeout, () => decide('abort', times.timeout));
  if (who === 'payments') {
    at(crash, () => {
      const mine = held.payments;
      if (mine.prepared !== undefined) return; // the vote and its locks survive in the log
      mine.outcome = 'abort';
      if (mine.from !== undefined) mine.to = crash;
    });
    at(isBack, () => {
      if (held.payments.outcome === undefined) send('payments', 'coordinator', 'ask', isBack);
    });
  }
  if (who === 'coordinator')
    at(isBack, () => {
      result.decision ??= { is: 'abort', at: isBack };
      announce(result.decision.is, isBack);
    });

  for (;;) {
    events.sort((a, b) => a.at - b.at);
    const next = events.shift();
    if (!next || next.at > times.end) return result;
    next.act();
  }
}
