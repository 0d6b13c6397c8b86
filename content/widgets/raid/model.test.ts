import { expect, test } from 'vitest';
import { stripesOf, type Level } from './layout.ts';
import {
  exposed,
  harm,
  knobs,
  readingOf,
  rebuildSeconds,
  roomOf,
  survivors,
  writesFor,
  type State,
} from './model.ts';
import { nameOf, sentence } from './say.ts';

const levels: readonly Level[] = ['0', '10', '5', '6'];
const start = Object.fromEntries(Object.entries(knobs).map(([name, knob]) => [name, knob.start])) as State;
const told = (level: Level) => stripesOf(level).map((stripe) => stripe.map(nameOf).join(' '));

test('capacity, write penalty and survivable disk pairs match the lesson’s table', () => {
  expect(levels.map((level) => roomOf({ level, tb: 20 }).room)).toEqual([120, 60, 100, 80]);
  expect(levels.map(writesFor)).toEqual([1, 2, 4, 6]);
  expect(levels.map((level) => survivors(level, 2).survived)).toEqual([0, 12, 0, 15]);
  expect(survivors('6', 2).sets).toBe(15);
});

test('one failed disk destroys only RAID 0, and RAID 10 survives 8 of the 20 triple failures', () => {
  expect(levels.map((level) => survivors(level, 1).survived)).toEqual([0, 6, 6, 6]);
  expect(levels.map((level) => survivors(level, 3).survived)).toEqual([0, 8, 0, 0]);
  expect([1, 2].map((count) => survivors('1', count))).toEqual([
    { sets: 2, survived: 2 },
    { sets: 1, survived: 0 },
  ]);
});

test('parity rotates through all disks in six stripes, and the data starts after it', () => {
  expect(told('5').slice(0, 3)).toEqual(['1 2 3 4 5 P1', '7 8 9 10 P2 6', '13 14 15 P3 11 12']);
  for (const level of ['5', '6'] as const)
    for (const disk of [0, 1, 2, 3, 4, 5])
      expect(stripesOf(level).filter((stripe) => stripe[disk]?.kind === 'p')).toHaveLength(1);
});

test('a block on a failed disk is read from its mirror or reconstructed from its stripe', () => {
  const from = (change: Partial<State>) => readingOf({ ...start, ...change }).sources.map(nameOf);
  expect(from({ dead: [] })).toEqual(['9']);
  expect(from({})).toEqual(['7', '8', '10', '6', 'P2']);
  expect(from({ dead: [3, 4] })).toEqual([]);
  expect(from({ level: '6', read: 6, dead: [2] })).toEqual(['5', '7', '8', 'P2']);
  expect(from({ level: '6', read: 6, dead: [2, 3] })).toEqual(['5', '8', 'P2', 'Q2']);
  const twin = readingOf({ ...start, level: '10', read: 2, dead: [3] });
  expect(twin.sources.map(({ disk, block }) => [disk, block])).toEqual([[4, 2]]);
});

test('each lost block is counted once', () => {
  expect(harm({ level: '10', dead: [3, 4] })).toEqual({ rebuilt: 0, lost: 6 });
  expect(harm({ level: '5', dead: [3] })).toEqual({ rebuilt: 5, lost: 0 });
  expect(harm({ level: '6', dead: [1, 2, 3] }).lost).toBeGreaterThan(0);
});

test('rebuilding 20 TB at 200 MB/s takes 28 hours, and RAID 5 reads 100 TB with a 55 % risk of loss', () => {
  expect(rebuildSeconds(start) / 3600).toBeCloseTo(27.8, 1);
  expect(exposed(start).tb).toBe(100);
  expect(exposed(start).chance).toBeCloseTo(0.55, 2);
  expect(exposed({ ...start, level: '10' })).toMatchObject({ tb: 20 });
  expect(exposed({ ...start, level: '6' })).toEqual({ tb: 0, chance: 0 });
  expect(exposed({ ...start, level: '6', dead: [3, 4] }).tb).toBe(80);
});

test('failed disks round-trip through a link, and invalid values are rejected', () => {
  expect([knobs.dead.tell([]), knobs.dead.tell([2, 5])]).toEqual(['none', '2+5']);
  expect([knobs.dead.read('none'), knobs.dead.read('2+5')]).toEqual([[], [2, 5]]);
  for (const wrong of ['', '0', '7', '2+', '2+2', '2,5'])
    expect(knobs.dead.read(wrong), wrong).toBe(undefined);
});

test('the summary matches the diagram', () => {
  const said = (change: Partial<State>) => sentence({ ...start, ...change }).replaceAll('\u00a0', ' ');
  expect(said({})).toContain(
    'Block 9 was on disk 3 and is computed from 7, 8, 10, 6 and P2: 5 reads instead of one.',
  );
  expect(said({})).toContain('100 TB have to be read without an error');
  expect(said({ dead: [3, 4] })).toContain('10 of the 30 blocks shown are lost');
  expect(said({ level: '1' })).toMatch(/^Both disks work\./);
});
