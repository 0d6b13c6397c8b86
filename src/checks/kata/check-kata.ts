import { basename, join } from 'node:path';
import { readFiles } from '../../loaders/files/folder.ts';
import { noImpostors } from '../../loaders/katas/kata-parts.ts';
import { loadKata } from '../../loaders/katas/katas.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { bundleServer } from '../../loaders/bundles/server-bundle.ts';
import { bundleSuites } from '../../loaders/bundles/suite-bundle.ts';
import type { Files } from '../../domain/files.ts';
import { compileFiles } from '../../grading/compile/compile.ts';
import { withPool } from '../../grading/runtimes/node/pool.ts';
import { createNodeRuntime } from '../../grading/runtimes/node/runtime.ts';
import type { Runtime } from '../../grading/core/runtime.ts';
import { fingerprint, judgeStrength } from './mutate/strength.ts';
import type { CatchTableRow } from './catch-table.ts';
import { checkSequel } from './rules/check-sequel.ts';
import { checkServer } from './rules/check-server.ts';
import { openCache } from '../cache.ts';
import { createRecorder } from '../check-results.ts';
import type { CheckResult, CheckRecorder } from '../check-results.ts';
import { loadPassedStages } from './passed-stages.ts';
import { checkTrials } from './check-trials.ts';
import { releaseReminders } from '../release-reminders.ts';
import { lintSuite } from './rules/lint-suite.ts';
import { startTrials } from './trials.ts';
import { checkTypes } from './rules/typecheck.ts';

/** All that was found out about one kata; `tests` is empty if no suite could be run, or the proof was quick. */
export interface KataResult {
  slug: string;
  checks: CheckResult[];
  tests: CatchTableRow[];
}

/**
 * Proves the kata in the folder `dir`: it is whole, compiles, and its suites tell the starter, the solution
 * and every impostor apart, by the tests that claim it, the same way each time. What builds on a check that
 * failed is left out. `tell` hears each check as soon as it is decided. A `quick` proof
 * runs each impostor against the test that it names, and no other.
 */
export async function checkKata(
  dir: string,
  engine: string,
  onResult: (check: CheckResult) => void,
  quick = false,
): Promise<KataResult> {
  const recorder = createRecorder(onResult);
  const result = (tests: CatchTableRow[]): KataResult => ({
    slug: basename(dir),
    checks: recorder.checks,
    tests,
  });

  const kata = await recorder.attempt('the folder is whole', () => loadKata(dir));
  if (!kata) return result([]);
  if (kata.impostors.length === 0) recorder.remind('the suites are proven', [noImpostors]);
  recorder.remind('the version is that of the files', await releaseReminders([kata]));
  const hidden = (await readFiles(join(dir, 'hidden'))) ?? {};
  const offences = Object.entries(hidden).flatMap(([path, text]) => lintSuite(`hidden/${path}`, text));
  recorder.record('the suites run whole and know no real time, chance or network', offences);
  const compiles = recorder.record('everything compiles under strict TypeScript', [
    ...checkTypes(kata, hidden),
    ...checkTransform(kata),
  ]);
  const suites = await recorder.attempt('the suites can be bundled', () => bundleSuites(kata));
  // A compiler that is at work holds up the watchdog's timers: engines start after it.
  if (!suites || !compiles) return result([]);
  const runtime = createNodeRuntime(engine);
  if (kata.requests) await checkBundledServer(kata, runtime, recorder);
  const { follows } = kata.kata;
  if (follows)
    recorder.record(
      `it goes on from \`${follows.kata}\`, with our solution or another`,
      await checkSequel(kata, follows, runtime),
    );
  if (kata.mutation) {
    const problems = judgeStrength(kata.kata.slug, kata.mutation, await fingerprint(kata));
    recorder.record(
      'the suites are as strong as `mutation.json` says, and what they miss is explained',
      problems,
    );
  }
  const passed = loadPassedStages(kata, suites, engine, await openCache(`kata-check/${kata.kata.slug}`));
  const { tests, trialsOf } = await withPool(engine, async (shared) => {
    const trialsOf = startTrials(kata, suites, { fresh: runtime, shared }, quick, passed.known);
    return { tests: await checkTrials(kata, hidden, trialsOf, recorder, quick), trialsOf };
  });
  if (!quick) await passed.save(trialsOf);
  return result(tests);
}

async function checkBundledServer(
  kata: LoadedKata,
  runtime: Runtime,
  recorder: CheckRecorder,
): Promise<void> {
  const bundled = await recorder.attempt('the server can be bundled', () => bundleServer(kata));
  if (bundled === undefined) return;
  recorder.record('the server answers what is prepared', await checkServer(kata, bundled, runtime));
}

/** What the engine's own transform cannot read. */
function checkTransform({ starter, samples, solution, impostors }: LoadedKata): string[] {
  const changed = (files: Files): Files =>
    Object.fromEntries(Object.entries(files).filter(([path, text]) => text !== solution[path]));
  const folders: [string, Files][] = [
    ['starter', starter],
    ['samples', samples],
    ['solution', solution],
    ...impostors.map(({ name, files }): [string, Files] => [`impostors/${name}`, changed(files)]),
  ];
  return folders.flatMap(([folder, files]) => {
    const compiled = compileFiles(files);
    if (!('failure' in compiled)) return [];
    const { message, location } = compiled.failure;
    return [`\`${folder}/${location?.file ?? ''}:${String(location?.line ?? 1)}\`: ${message}`];
  });
}
