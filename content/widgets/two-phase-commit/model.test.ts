import { expect, test } from 'vitest';
import { knobs, participants, run, type State } from './model.ts';

const crashes = (['coordinator', 'payments'] as const).flatMap((who) =>
  (['no', 'yes'] as const).flatMap((back) => knobs.atMs.steps.map((atMs): State => ({ who, atMs, back }))),
);

test('participants never disagree on the outcome, whichever node crashes and when', () => {
  for (const state of crashes) {
    const { held, decision } = run(state);
    const outcomes = new Set(participants.flatMap((name) => held[name].outcome ?? []));
    expect(outcomes.size, JSON.stringify(state)).toBeLessThanOrEqual(1);
    if (decision) expect([...outcomes, decision.is].every((one) => one === decision.is)).toBe(true);
  }
});

test('once the crashed node restarts, all locks are released', () => {
  for (const state of crashes.filter(({ back }) => back === 'yes')) {
    const { held } = run(state);
    for (const name of participants)
      expect(held[name].from === undefined || held[name].to !== undefined, JSON.stringify(state)).toBe(true);
  }
});

/** The participants that still hold locks if the coordinator crashes at `atMs` and never restarts. */
const stuck = (atMs: number) => {
  const { held } = run({ who: 'coordinator', atMs, back: 'no' });
  return participants.filter((name) => held[name].from !== undefined && held[name].to === undefined);
};

test('a coordinator crash blocks both participants before the decision, and one until both are notified', () => {
  for (const atMs of knobs.atMs.steps)
    expect(stuck(atMs), String(atMs)).toEqual(
      atMs <= 160 ? ['stock', 'payments'] : atMs <= 180 ? ['payments'] : [],
    );
});

test('if a participant crashes before voting, the other holds its locks until the timeout', () => {
  const { held, decision } = run({ who: 'payments', atMs: 70, back: 'no' });
  expect(decision).toEqual({ is: 'abort', at: 320 });
  expect(held.stock).toEqual({ from: 40, prepared: 60, outcome: 'abort', to: 360 });
});

test('without a crash, both participants hold their locks for at least 160 ms and commit', () => {
  const { held, decision } = run({ who: 'nobody', atMs: 120, back: 'no' });
  expect(decision).toEqual({ is: 'commit', at: 160 });
  expect(held.stock).toMatchObject({ from: 40, to: 200, outcome: 'commit' });
  expect(held.payments).toMatchObject({ from: 60, to: 240, outcome: 'commit' });
});
