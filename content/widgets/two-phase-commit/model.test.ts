import { expect, test } from 'vitest';
import { knobs, participants, simulate, type State } from './model.ts';

const crashes = (['coordinator', 'payments'] as const).flatMap((who) =>
  (['no', 'yes'] as const).flatMap((back) => knobs.atMs.steps.map((atMs): State => ({ who, atMs, back }))),
);

test('participants never disagree on the outcome, whichever node crashes and when', () => {
  for (const state of crashes) {
    const { participantStates, decision } = simulate(state);
    const outcomes = new Set(participants.flatMap((name) => participantStates[name].outcome ?? []));
    expect(outcomes.size, JSON.stringify(state)).toBeLessThanOrEqual(1);
    if (decision) expect([...outcomes, decision.outcome].every((one) => one === decision.outcome)).toBe(true);
  }
});

test('once the crashed node restarts, all locks are released', () => {
  for (const state of crashes.filter(({ back }) => back === 'yes')) {
    const { participantStates } = simulate(state);
    for (const name of participants)
      expect(
        participantStates[name].lockedAt === undefined || participantStates[name].unlockedAt !== undefined,
        JSON.stringify(state),
      ).toBe(true);
  }
});

/** The participants that still hold locks if the coordinator crashes at `atMs` and never restarts. */
const blocked = (atMs: number) => {
  const { participantStates } = simulate({ who: 'coordinator', atMs, back: 'no' });
  return participants.filter(
    (name) =>
      participantStates[name].lockedAt !== undefined && participantStates[name].unlockedAt === undefined,
  );
};

test('a coordinator crash blocks both participants before the decision, and one until both are notified', () => {
  for (const atMs of knobs.atMs.steps)
    expect(blocked(atMs), String(atMs)).toEqual(
      atMs <= 160 ? ['stock', 'payments'] : atMs <= 180 ? ['payments'] : [],
    );
});

test('if a participant crashes before voting, the other holds its locks until the timeout', () => {
  const { participantStates, decision } = simulate({ who: 'payments', atMs: 70, back: 'no' });
  expect(decision).toEqual({ outcome: 'abort', at: 320 });
  expect(participantStates.stock).toEqual({
    lockedAt: 40,
    preparedAt: 60,
    outcome: 'abort',
    unlockedAt: 360,
  });
});

test('without a crash, both participants hold their locks for at least 160 ms and commit', () => {
  const { participantStates, decision } = simulate({ who: 'nobody', atMs: 120, back: 'no' });
  expect(decision).toEqual({ outcome: 'commit', at: 160 });
  expect(participantStates.stock).toMatchObject({ lockedAt: 40, unlockedAt: 200, outcome: 'commit' });
  expect(participantStates.payments).toMatchObject({ lockedAt: 60, unlockedAt: 240, outcome: 'commit' });
});
