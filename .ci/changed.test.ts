import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { toPosixPath } from '../src/shared/domain/text/text.ts';
import { nearestTests, planFor } from './changed.ts';
import { checks, engineChecksFor } from './engines.ts';
import { computedPaths, findImporters, singleCommands, testsReaching } from './reaching-tests.ts';

const importersIn = (files: Record<string, string>) =>
  findImporters(Object.keys(files), (file) => files[file] ?? '');
const none = importersIn({});
const checksFor = (file: string) =>
  planFor([file], none)
    .parts.map(({ name }) => name)
    .join(' ');

it.each([
  ['content/lessons/caching/lru.mdx', 'format spelling course'],
  ['katas/chat/brief.mdx', 'format spelling course katas'],
  ['katas/lru-cache/hidden/evict.test.ts', 'format lint katas'],
  ['katas/chat/solution/deleted.ts', 'katas'],
  ['content/challenges/pastebin/workload.ts', 'format course lint challenges'],
  ['content/challenges/pastebin/references/metadata-row.ts', 'format course lint challenges'],
  ['src/kit/stories/story.test.ts', 'format lint tests'],
  ['src/kit/deleted.test.ts', ''],
  ['e2e/lab/lab.spec.ts', 'format lint browser'],
])('%s gets the checks “%s”', (file, names) => {
  expect(checksFor(file)).toBe(names);
});

it('checks only the kata that has changed', () => {
  expect(planFor(['katas/chat/brief.mdx'], none).parts.at(-1)?.commands.join()).toMatch(/--quick "chat"$/);
});

it('proves a changed challenge in full with --all', () => {
  const { parts } = planFor(['content/challenges/chat/workload.ts'], none, true);
  expect(parts.find(({ name }) => name === 'challenges')?.commands.join()).toMatch(
    /challenge check --strict "chat"$/,
  );
});

const sources = globSync(['{src,e2e,content/tests/engines}/**/*.{ts,py}', 'bin/*.mjs']).map(toPosixPath);
const real = findImporters(sources, (file) => readFileSync(file, 'utf8'));

it.each([
  ['README.md', 'format unit exercises'],
  ['src/shared/styles/tokens.css', 'format unit exercises main-paths'],
  ['src/pages/index.astro', 'format unit exercises lint astro main-paths'],
  ['src/shared/ui/split.test.ts', 'format unit exercises lint'],
  ['katas/lru-cache/run.ts', 'tests exercises lint main-paths'],
  ['src/kit/stories/story.ts', 'main-paths browser-gate engines katas browser equal-verdicts'],
  ['src/grading/python/bridge.ts', 'main-paths browser-gate engines katas browser equal-verdicts'],
  ['src/runner/loaders/bundles/suite-bundle.ts', 'engines katas'],
  ['src/runner/loaders/bundles/python-pack.ts', 'engines katas'],
  ['src/grading/programs/stand-in-files.ts', 'engines katas browser equal-verdicts'],
  ['katas/lru-cache/figure/run/shop.ts', 'tests exercises lint main-paths'],
  ['src/lab/engine/simulate.ts', 'engines challenges'],
  ['package-lock.json', 'engines katas engines challenges browser equal-verdicts'],
  ['src/kit/stories/story.test.ts', 'exercises lint'],
  ['ruff.toml', 'format unit exercises lint-languages'],
  ['src/classroom/reports/csv.ts', 'format unit tests exercises lint'],
  ['src/cli/import/import-kata.ts', 'format unit tests exercises lint'],
  ['src/cli/site/update-site.ts', 'main-paths browser-gate'],
  ['src/shared/browser/storage/changes.ts', 'main-paths browser-gate'],
])('before a commit, the checks of %s end with “%s”', (file, names) => {
  const { parts } = planFor([file], real, true);
  expect(parts.map(({ name }) => name).join(' ')).toMatch(new RegExp(`${names}$`));
});

it.each([
  ['src/shared/node/terminal.ts', ''],
  ['src/runner/local/test/format-report.ts', ''],
  ['src/figures/parts/plot.tsx', ''],
  ['src/lab/checks/mutants/mutants.ts', ''],
  ['src/kit/sim/world.ts', 'engines katas browser equal-verdicts'],
  ['src/kit/random.ts', 'engines katas engines challenges browser equal-verdicts'],
  ['src/grading/runtimes/worker/runtime.ts', 'browser equal-verdicts'],
  ['src/shared/node/thread.ts', 'engines challenges'],
  ['src/lab/loaders/handler-files.ts', 'engines challenges'],
])('%s starts the engines’ checks “%s”', (file, names) => {
  expect(existsSync(file)).toBe(true);
  const started = engineChecksFor([file], real).map(({ name }) => name);
  expect(started.join(' ')).toBe(names);
});

it.each(checks.flatMap(({ sources, ignored }) => [...sources, ...ignored]))(
  'an engine’s pattern %s matches a file',
  (pattern) => expect(globSync(pattern)).not.toEqual([]),
);

it('before a commit, runs the tests of the guarantees that reach a file', () => {
  const { parts } = planFor(['src/shared/domain/scoring/scoring.ts'], real, true);
  expect(parts.find(({ name }) => name === 'tests')?.commands.join()).toContain('same-points.slow.test.ts');
});

it.each([
  ['src/classroom/reports/csv.ts', 'src/classroom/grade.slow', 'term.slow'],
  ['src/classroom/results/ledger.ts', 'src/classroom/term.slow', 'src/cli/'],
  ['katas/ot-editor/run.ts', 'run/shared-editor.slow', 'run/store-'],
  ['src/cli/import/import-kata.ts', 'src/cli/import/prove.slow', 'src/classroom/'],
])('before a commit, tests %s with %s, and not with %s', (file, run, skipped) => {
  const { parts } = planFor([file], real, true);
  const command = parts.find(({ name }) => name === 'tests')?.commands.join();
  expect(command).toContain(run);
  expect(command).not.toContain(skipped);
});

it('runs the solutions after a change to the kit, and no proof after one to a page', () => {
  expect(planFor(['src/kit/stories/story.ts'], real).parts.at(-1)?.name).toBe('solutions');
  expect(planFor(['src/shared/ui/split.ts'], real).parts.at(-1)?.name).toBe('tests');
});

it('asks for no unit test of a style sheet', () => {
  const files = ['src/shared/styles/tokens.css'];
  expect(planFor(files, none)).toMatchObject({ untested: [] });
});

it('names the files that no test reaches, unless they have only types', () => {
  const importers = importersIn({ 'src/kit/stories/story.test.ts': "import './story.ts';" });
  const files = [
    'src/kit/stories/story.ts',
    'src/kit/stories/print.ts',
    'src/lab/handlers/handler-api.ts',
    'README.md',
  ];
  expect(planFor(files, importers).untested).toEqual(['src/kit/stories/print.ts']);
});

it('follows imports and bundles but not types, and puts the nearest test first', () => {
  const importers = importersIn({
    'src/b/far.test.ts': "import { a } from '../a/changed.ts';",
    'src/a/types.test.ts': "import type {\n  A,\n} from './changed.ts';",
    'src/a/main.ts': "await import('./changed.ts');",
    'src/b/bundle.ts': "bundle('src/a/main.ts');",
    'src/a/bundled.slow.test.ts': "import { bundled } from '../b/bundle.ts';",
    'src/a/direct.test.ts': "import { a, type A } from './changed.ts';",
    'src/a/mention.test.ts': "expect(path).toBe('src/a/changed.ts');",
  });
  expect(testsReaching('src/a/changed.ts', importers)).toEqual([
    'src/a/direct.test.ts',
    'src/a/bundled.slow.test.ts',
    'src/b/far.test.ts',
  ]);
});

it('runs the slow tests of another part only for a file without unit tests', () => {
  const importers = importersIn({
    'src/a/one.test.ts': "import './one.ts';",
    'src/b/both.slow.test.ts': "import '../a/one.ts'; import '../a/two.ts';",
  });
  expect(nearestTests('src/a/one.ts', importers)).toEqual(['src/a/one.test.ts']);
  expect(nearestTests('src/a/two.ts', importers)).toEqual(['src/b/both.slow.test.ts']);
});

it.each(Object.entries(computedPaths))('still has %s, which %s loads', (pattern, importer) => {
  expect(globSync(pattern)).not.toEqual([]);
  expect(existsSync(importer)).toBe(true);
});

it('names files that exist', () => {
  const files = Object.entries(singleCommands).flat();
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});
