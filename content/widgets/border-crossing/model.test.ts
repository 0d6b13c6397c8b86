import { reachableStates, replay } from 'lockstep/figures/parts/machine.ts';
import { expect, test } from 'vitest';
import { failureIn, machineFor, type TimeoutRule } from './model.ts';

test.each<[TimeoutRule, string, string | undefined]>([
  ['resume', 'offer+deliver+lose+timeout', 'Ann exists twice.'],
  ['drop', 'offer+lose+timeout', 'No server simulates Ann.'],
  ['read', 'offer+deliver+lose+timeout', undefined],
  ['read', 'offer+lose+timeout', undefined],
  ['read', 'offer+timeout+deliver', 'Ann exists twice.'],
])('the rule %s after %s: %s', (rule, moves, failure) => {
  expect(failureIn(replay(machineFor(rule), moves).state)).toBe(failure);
});

test('a claim never duplicates or loses the player, and either region can win it', () => {
  const states = reachableStates(machineFor('claim'));
  expect(states.filter(failureIn)).toEqual([]);
  const winners = states.filter(({ row }) => row.epoch === 8).map(({ row }) => row.owner);
  expect(new Set(winners)).toEqual(new Set(['West', 'East']));
});
