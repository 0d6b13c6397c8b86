import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadChallenge } from './challenges.ts';
import { judgeIdOf } from './judge-id.ts';

const { challenge, scenarios } = await loadChallenge('blog');

test('the ID changes with the rules and the scenarios, even if the version does not', async () => {
  const id = await judgeIdOf(challenge, scenarios);
  expect(await judgeIdOf({ ...challenge }, [...scenarios])).toBe(id);
  expect(await judgeIdOf({ ...challenge, budget: challenge.budget + 1 }, scenarios)).not.toBe(id);
  expect(await judgeIdOf(challenge, scenarios.slice(1))).not.toBe(id);
});

test.each([
  ['src/lab/model/handler-findings.ts', true],
  ['src/lab/handlers/stores/session.ts', true],
  ['src/client/lab/challenge/stored-verdict.ts', true],
  ['src/lab/model/prices.test.ts', false],
  ['src/client/lab/editor/icons.ts', false],
])('an edit of %s changes the ID: %s', async (path, changes) => {
  const folder = await mkdtemp(join(tmpdir(), 'judge-id-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, path);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, 'before');
  const before = await judgeIdOf(challenge, scenarios, folder);
  await writeFile(file, 'after');
  const after = await judgeIdOf(challenge, scenarios, folder);
  expect(after !== before).toBe(changes);
});
