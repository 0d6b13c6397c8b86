import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { tempFolderForTest } from '../src/testing/temp-folder.ts';
import { guaranteeSpecs, guaranteeTests } from './guarantees.ts';
import { groups, parts } from './parts.ts';
import { countResults, failureExcerpt } from './read-log.ts';
import { runAlone, runParts } from './run-parts.ts';
import { slowUnitTests } from './slow-unit-tests.ts';

const namesOf = (some: readonly { name: string }[] = []) => some.map(({ name }) => name).sort();

it('has a job on GitHub for every part', () => {
  const { matrix } = parse(readFileSync('.github/workflows/test.yml', 'utf8')).jobs.test.strategy;
  const run = (matrix.part as string[]).flatMap((args) => {
    const [name = ''] = args.split(' ');
    return groups[name] ? namesOf(groups[name]) : [name];
  });
  expect([...new Set(run)].sort()).toEqual(namesOf(parts));
});

it.each([
  'grading/equal-verdicts',
  'grading/hostile',
  'kata/assignment',
  'offline/deployment',
  'offline/stored-data',
  'offline/upgrade',
])('runs e2e/%s.spec.ts in every `.ci/run`, because it tests a guarantee', (name) => {
  expect(readFileSync(`e2e/${name}.spec.ts`, 'utf8')).not.toContain('@slow');
  expect(guaranteeSpecs).toContain(`e2e/${name}.spec.ts`);
});

it('runs the tests of the guarantees without shards, and none of them has moved', () => {
  expect(namesOf(groups['ci'])).toEqual(expect.arrayContaining(['guarantees', 'browser-guarantees']));
  expect(
    [...guaranteeSpecs, ...guaranteeTests, ...slowUnitTests].filter((file) => !existsSync(file)),
  ).toEqual([]);
});

it('runs only whole parts in `.ci/run`', () => {
  expect(parts).toEqual(expect.arrayContaining(groups['ci'] ?? []));
  expect(namesOf(groups['ci'])).toEqual(
    expect.arrayContaining(['unit-slow', 'lint', 'exercises-checked', 'journeys', 'browser-main']),
  );
});

it('skips a part without its tools, unless they are required', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => {
    log.mockRestore();
    vi.unstubAllEnvs();
  });
  const part = { name: 'example', commands: ['exit 1'], needs: ['no-such-program'] };
  vi.stubEnv('REQUIRE_TOOLCHAINS', '');
  expect(await runAlone(part)).toBe(true);
  expect(log.mock.calls.join()).toContain('skipped, because it needs no-such-program');
  vi.stubEnv('REQUIRE_TOOLCHAINS', '1');
  expect(await runAlone(part)).toBe(false);
});

it('runs the parts after one that fails, and shows only the failure’s output', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const isOk = await runParts([
    { name: 'example-failure', commands: ['echo the cause&& exit 1', 'echo never'] },
    { name: 'example-pass', commands: ['echo noise'] },
  ]);
  const printed = log.mock.calls.join('\n');
  expect(isOk).toBe(false);
  expect(printed).toMatch(/example-failure: 1 failed[^]*the cause[^]*example-pass: 1 passed/);
  expect(printed).toMatch(/Failed: example-failure\..*\n1 passed, 1 failed$/);
  expect(printed).not.toMatch(/never|noise/);
});

it.skipIf(process.platform === 'win32')(
  'runs a background part beside the others, at a lower priority',
  async () => {
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    const signal = join(tempFolderForTest(), 'signal');
    const node = (script: string): string[] => [`"${process.execPath}" -e "${script}"`];
    const waits = node(`setInterval(() => fs.existsSync('${signal}') && process.exit(), 20)`);
    const signals = node(`fs.writeFileSync('${signal}', String(os.getPriority()))`);
    await runParts([
      { name: 'example-foreground', commands: waits },
      { name: 'example-background', commands: signals, isBackground: true },
    ]);
    expect(Number(readFileSync(signal, 'utf8'))).toBeGreaterThan(0);
  },
);

it.each([
  [
    ' Test Files  1 failed | 3 passed (4)\n      Tests  2 failed | 30 passed | 1 skipped (33)',
    false,
    [30, 2, 1],
  ],
  ['  1 failed\n    [browser] › a.spec.ts:1:1 › 5 passed\n  12 passed (40.1s)', false, [12, 1, 0]],
  ['  ✓ the solution passes\n\n90 passed, 0 failed', true, [90, 0, 0]],
  ['      Tests  30 passed (30)\n     Errors  1 error', false, [30, 1, 0]],
  ['', true, [1, 0, 0]],
  ['Segmentation fault', false, [0, 1, 0]],
])('reads the totals of %j', (log, isOk, [passed, failed, skipped]) => {
  expect(countResults(log, isOk)).toEqual({ passed, failed, skipped });
});

it('leaves the katas and checks that pass out of a failure’s output', () => {
  const log = 'good\n  ✓ loads\n\n\nbad\n  ✓ loads\n  ✗ compiles\n      line 3\n\n2 passed, 1 failed\n';
  expect(failureExcerpt(log)).toBe('    bad\n      ✗ compiles\n          line 3\n\n    2 passed, 1 failed');
});
