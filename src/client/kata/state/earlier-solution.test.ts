import { expect, it } from 'vitest';
import type { Kata } from '../../../domain/kata/kata.ts';
import type { WorkspaceSnapshot } from '../../../browser/storage/records.ts';
import { findEarlierSolution } from './earlier-solution.ts';

const data = {
  kata: { follows: { kata: 'engine', files: ['engine.ts'] } } as Kata,
  starter: { 'car.ts': '', 'wheel.ts': '', 'engine.ts': 'ours' },
  next: {
    tracks: [],
    katas: [{ slug: 'engine', href: '', title: 'An engine', effort: 'easy', stages: ['start', 'stop'] }],
  },
};
const snapshot = (files: WorkspaceSnapshot['files'], ...passed: string[]): WorkspaceSnapshot => ({
  slug: 'engine',
  files,
  kataVersion: 1,
  at: 0,
  reason: 'submit',
  passed,
});
const found = (...snapshots: WorkspaceSnapshot[]) =>
  findEarlierSolution(data, { listSnapshots: (slug) => Promise.resolve(slug === 'engine' ? snapshots : []) });

it('finds the latest code that passed all stages of the preceding kata, without its tests', async () => {
  const later = snapshot({ 'engine.ts': 'worse' }, 'start');
  const passed = snapshot({ 'engine.ts': 'mine', 'spark.ts': 'too', 'engine.test.ts': '' }, 'start', 'stop');
  const older = snapshot({ 'engine.ts': 'old' }, 'start', 'stop');
  expect(await found(later, passed, older)).toEqual({ 'engine.ts': 'mine', 'spark.ts': 'too' });
  expect(await found(later)).toBe(undefined);
});

it('accepts code that passed only the core tests', async () => {
  const solved = { ...snapshot({ 'engine.ts': 'mine' }), corePassed: ['start', 'stop'] };
  expect(await found(solved)).toEqual({ 'engine.ts': 'mine' });
});

it('rejects code that would overwrite another file, or that lacks a required file', async () => {
  expect(await found(snapshot({ 'engine.ts': '', 'wheel.ts': 'mine' }, 'start', 'stop'))).toBe(undefined);
  expect(await found(snapshot({ 'motor.ts': '' }, 'start', 'stop'))).toBe(undefined);
});
