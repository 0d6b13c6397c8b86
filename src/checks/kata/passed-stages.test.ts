import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { tinyJson } from '../../loaders/katas/kata-fixture.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { courseRoot } from '../../loaders/root.ts';
import { kataSchema } from '../../domain/kata/kata.ts';
import { openCache } from '../cache.ts';
import { loadPassedStages } from './passed-stages.ts';
import { stage, trial } from './trial-fixture.ts';

const folder = `test-${randomUUID()}`;
afterAll(() => rm(join(courseRoot, '.cache', folder), { recursive: true }));

const defaults = { engine: 'a.cjs', code: 'wrong', up: 'suite', down: 'suite', testMs: 1_000 };

async function load(name: string, change: Partial<typeof defaults> = {}) {
  const { engine, code, up, down, testMs } = { ...defaults, ...change };
  const json = kataSchema.parse(JSON.parse(tinyJson({})));
  const kata = {
    kata: { ...json, limits: { ...json.limits, testMs } },
    impostors: [{ name: 'late', stage: 'down', test: '', belief: '', files: { 'counter.ts': code } }],
  } as unknown as LoadedKata;
  const suites = Object.entries({ up, down }).map(([id, code]) => ({ id, path: id, code }));
  return loadPassedStages(kata, suites, engine, await openCache(`${folder}/${name}`));
}

/** Saves a check in which the impostor had this outcome in `up`, and passed its own stage. */
async function saveCheck(name: string, outcome: 'passed' | 'failed') {
  const trials = [trial([stage('up', { adds: outcome }), stage('down', { takes: 'passed' })])];
  await (await load(name)).save(async (subject) => (subject === 'impostors/late' ? trials : []));
}

it('caches an earlier stage that an impostor passed, but never its own stage', async () => {
  await saveCheck('passes', 'passed');
  const { known } = await load('passes', { down: 'another suite' });
  expect([...known]).toEqual([['impostors/late', ['up']]]);
});

it('keeps the entry after a check that skipped the stage', async () => {
  await saveCheck('twice', 'passed');
  await (await load('twice')).save(async () => []);
  expect([...(await load('twice')).known]).toEqual([['impostors/late', ['up']]]);
});

it('does not cache a stage that failed', async () => {
  await saveCheck('fails', 'failed');
  expect((await load('fails')).known.size).toBe(0);
});

it.each([{ engine: 'b.cjs' }, { code: 'other' }, { up: 'other' }, { testMs: 500 }])(
  'runs the stage again after a change to %o',
  async (change) => {
    await saveCheck('changes', 'passed');
    expect((await load('changes', change)).known.size).toBe(0);
  },
);
