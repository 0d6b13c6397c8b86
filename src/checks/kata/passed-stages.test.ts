import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { tinyJson } from '../../loaders/katas/kata-fixture.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { courseRoot } from '../../loaders/root.ts';
import { kataSchema } from '../../domain/kata.ts';
import { openMemory } from '../cache.ts';
import { recallPassedStages } from './passed-stages.ts';
import { stage, trial } from './trial-fixture.ts';

const folder = `test-${randomUUID()}`;
afterAll(() => rm(join(courseRoot, '.cache', folder), { recursive: true }));

const usual = { engine: 'a.cjs', code: 'wrong', up: 'suite', down: 'suite', testMs: 1_000 };

async function recall(name: string, change: Partial<typeof usual> = {}) {
  const { engine, code, up, down, testMs } = { ...usual, ...change };
  const json = kataSchema.parse(JSON.parse(tinyJson({})));
  const kata = {
    kata: { ...json, limits: { ...json.limits, testMs } },
    impostors: [{ name: 'late', stage: 'down', test: '', belief: '', files: { 'counter.ts': code } }],
  } as unknown as LoadedKata;
  const suites = Object.entries({ up, down }).map(([id, code]) => ({ id, path: id, code }));
  return recallPassedStages(kata, suites, engine, await openMemory(`${folder}/${name}`));
}

/** A proof of 8 s in which only the impostor ran, a quarter of the time in `up`. */
async function prove(name: string, outcome: 'passed' | 'failed') {
  const stages = [{ ...stage('up', { adds: outcome }), durationMs: 25 }, stage('down', { takes: 'passed' })];
  const ran = trial(stages);
  const trials = [{ ...ran, report: { ...ran.report, durationMs: 100 } }];
  await (await recall(name)).keep(async (subject) => (subject === 'impostors/late' ? trials : []), 8);
}

it('remembers an earlier stage that an impostor passed and what it cost, and never its own stage', async () => {
  await prove('passes', 'passed');
  const { known, savedS } = await recall('passes', { down: 'another suite' });
  expect([...known]).toEqual([['impostors/late', ['up']]]);
  expect(savedS).toBe(2);
});

it('still remembers it after a proof in which it did not run', async () => {
  await prove('twice', 'passed');
  await (await recall('twice')).keep(async () => [], 1);
  expect((await recall('twice')).savedS).toBe(2);
});

it('does not remember a stage that failed', async () => {
  await prove('fails', 'failed');
  expect((await recall('fails')).known.size).toBe(0);
});

it.each([{ engine: 'b.cjs' }, { code: 'other' }, { up: 'other' }, { testMs: 500 }])(
  'runs the stage again after a change to %o',
  async (change) => {
    await prove('changes', 'passed');
    expect((await recall('changes', change)).known.size).toBe(0);
  },
);
