import { expect } from 'vitest';
import type { Lab, LabOptions, Sent } from './lab';
import type { LogEnd, Message } from './raft-node';

// The messages that puppets send, and the responses expected from n1.

const empty: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 };

export const requestVote = (term: number, log = empty): Message => ({ type: 'request-vote', term, ...log });
export const yes = (term: number): Message => ({ type: 'vote', term, granted: true });
export const no = (term: number): Message => ({ type: 'vote', term, granted: false });
export const beat = (term: number): Message => ({ type: 'append', term });
export const appendReply = (term: number, success: boolean): Message => ({
  type: 'append-reply',
  term,
  success,
});

export const grant = (to: string, term: number): Sent => ({ to, ...yes(term) });
export const deny = (to: string, term: number): Sent => ({ to, ...no(term) });

/** The names of all nodes but n1. */
export const others = (size: number): string[] => Array.from({ length: size - 1 }, (_, i) => `n${i + 2}`);

/** Lets n1 start an election, and grants it votes until it is leader. */
export const elect = (lab: Lab, size = 3): void => {
  lab.nextElection();
  for (const peer of others(size)) if (lab.state?.role === 'candidate') lab.deliver(peer, yes(lab.term));
};

type NewLab = (options?: LabOptions) => Lab;

interface TimerCase extends Omit<LabOptions, 'seed'> {
  /** The setup. */
  readonly first?: (lab: Lab) => void;
  /** The event under test. */
  readonly does: (lab: Lab) => void;
}

/** n1 starts an election 150 to 300 ms after its last event. Returns that time. */
export const expectFullTimeout = (lab: Lab): number => {
  const from = lab.now;
  lab.checkLastEvent(() => {
    const waited = lab.nextElection();
    expect(waited, 'the time until the next election, in ms').toBeGreaterThanOrEqual(150);
    expect(waited, 'the time until the next election, in ms').toBeLessThanOrEqual(300);
  });
  return lab.now - from;
};

/** The event resets n1’s election timer to a new timeout of 150 to 300 ms. */
export const expectTimerReset = (newLab: NewLab, { first, does, ...options }: TimerCase): void => {
  const waits: number[] = [];
  for (let seed = 1; seed <= 50; seed++) {
    const lab = newLab({ ...options, seed });
    first?.(lab);
    lab.wait(seed + 60);
    does(lab);
    waits.push(expectFullTimeout(lab));
  }
  expect(Math.max(...waits) - Math.min(...waits), 'the range of 50 timeouts, in ms').toBeGreaterThan(100);
  expect(new Set(waits).size, 'distinct values among 50 timeouts').toBeGreaterThan(25);
};

/** Each repetition of the event makes n1 draw a new timeout. */
export const expectNewDraws = (newLab: NewLab, does: (lab: Lab) => void): void => {
  const waits: number[] = [];
  for (let times = 1; times <= 20; times++) {
    const lab = newLab();
    for (let n = 0; n < times; n++) does(lab);
    waits.push(lab.nextElection());
  }
  expect(new Set(waits).size, 'distinct values among 20 successive timeouts').toBeGreaterThan(9);
};

/** The event does not change when n1 starts its next election. */
export const expectNoTimerReset = (newLab: NewLab, { first, does, ...given }: TimerCase): void => {
  for (let seed = 1; seed <= 8; seed++) {
    const options = { ...given, seed };
    const undisturbed = newLab(options);
    first?.(undisturbed);
    const wait = undisturbed.nextElection();
    const lab = newLab(options);
    first?.(lab);
    const from = lab.now;
    lab.wait(100);
    does(lab);
    lab.wait(20);
    does(lab);
    lab.checkLastEvent(() => {
      lab.nextElection();
      expect(lab.now - from, 'the time from the last valid timer reset to the next election, in ms').toBe(
        wait,
      );
    });
  }
};
