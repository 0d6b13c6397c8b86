import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { tinyKata, writeFiles } from '../../../loaders/katas/kata-fixture.ts';
import { loadKata } from '../../../loaders/katas/katas.ts';
import type { MutationReport } from '../../../domain/kata/mutation.ts';
import { fingerprint, checkMutationScore } from './strength.ts';

const temp = await mkdtemp(join(tmpdir(), 'lockstep-strength-'));
afterAll(() => rm(temp, { recursive: true }));

const survivor = {
  file: 'a.ts',
  line: 3,
  code: 'x',
  change: 'x → y',
  reason: 'Equivalent: nobody can see it.',
};
const measured: MutationReport = { fingerprint: 'now', mutants: 10, killed: 9, survivors: [survivor] };

test('accepts a score of 90 % if the survivor is explained', () => {
  expect(checkMutationScore('tiny', measured, 'now')).toEqual([]);
});

test.each<[string, MutationReport | undefined, string]>([
  ['a missing file', undefined, 'is missing: run `npm run kata -- mutate tiny`'],
  ['a stale fingerprint', { ...measured, fingerprint: 'then' }, 'is out of date'],
  [
    'a score below the minimum',
    { ...measured, killed: 8 },
    'kill 80 % of the mutants, and 90 % are required',
  ],
  [
    'no reason',
    { ...measured, survivors: [{ ...survivor, reason: '' }] },
    '`solution/a.ts:3` survives `x → y`',
  ],
  [
    'an empty reason',
    { ...measured, survivors: [{ ...survivor, reason: 'Equivalent: ' }] },
    'give the reason',
  ],
])('%s is a problem', (_what, mutation, problem) => {
  expect(checkMutationScore('tiny', mutation, 'now').join()).toContain(problem);
});

test('a fingerprint changes with the code of the solution, and not with its comments', async () => {
  await writeFiles(join(temp, 'tiny'), tinyKata);
  const kata = await loadKata(join(temp, 'tiny'));
  const code = kata.solution['counter.ts'] as string;
  const fingerprintOf = (text: string) => fingerprint({ ...kata, solution: { 'counter.ts': text } });
  expect(await fingerprintOf(`// One more.\n${code}`)).toBe(await fingerprintOf(code));
  expect(await fingerprintOf(code.replace('+=', '-='))).not.toBe(await fingerprintOf(code));
});
