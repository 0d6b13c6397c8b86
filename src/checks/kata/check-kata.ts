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
import type { Row } from './matrix.ts';
import { judgeFollowing } from './rules/check-sequel.ts';
import { judgeServer } from './rules/check-server.ts';
import { openMemory } from '../cache.ts';
import { createNotes } from './check-results.ts';
import type { Check, Notes } from './check-results.ts';
import { recallPassedStages } from './passed-stages.ts';
import { prove } from './prove.ts';
import { releaseReminders } from './released.ts';
import { findOffences } from './rules/suite-rules.ts';
import { startTrials } from './trials.ts';
import { checkTypes } from './rules/typecheck.ts';

/** All that was found out about one kata; `tests` is empty if no suite could be run, or the proof was quick. */
export interface KataResult {
  slug: string;
  checks: Check[];
  tests: Row[];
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
  tell: (check: Check) => void,
  quick = false,
): Promise<KataResult> {
  const notes = createNotes(tell);
  const result = (tests: Row[]): KataResult => ({ slug: basename(dir), checks: notes.checks, tests });

  const kata = await notes.attempt('the folder is whole', () => loadKata(dir));
  if (!kata) return result([]);
  if (kata.impostors.length === 0) notes.remind('the suites are proven', [noImpostors]);
  notes.remind('the version is that of the files', await releaseReminders([kata]));
  const hidden = (await readFiles(join(dir, 'hidden'))) ?? {};
  const offences = Object.entries(hidden).flatMap(([path, text]) => findOffences(`hidden/${path}`, text));
  notes.note('the suites run whole and know no real time, chance or network', offences);
  const compiles = notes.note('everything compiles under strict TypeScript', [
    ...checkTypes(kata, hidden),
    ...checkTransform(kata),
  ]);
  const suites = await notes.attempt('the suites can be bundled', () => bundleSuites(kata));
  // A compiler that is at work holds up the watchdog's timers: engines start after it.
  if (!suites || !compiles) return result([]);
  const runtime = createNodeRuntime(engine);
  if (kata.requests) await checkServer(kata, runtime, notes);
  const { follows } = kata.kata;
  if (follows)
    notes.note(
      `it goes on from \`${follows.kata}\`, with our solution or another`,
      await judgeFollowing(kata, follows, runtime),
    );
  if (kata.mutation) {
    const found = judgeStrength(kata.kata.slug, kata.mutation, await fingerprint(kata));
    notes.note('the suites are as strong as `mutation.json` says, and what they miss is explained', found);
  }
  const passed = recallPassedStages(kata, suites, engine, await openMemory(`kata-check/${kata.kata.slug}`));
  const { tests, trialsOf } = await withPool(engine, async (shared) => {
    const trialsOf = startTrials(kata, suites, { fresh: runtime, shared }, quick, passed.known);
    return { tests: await prove(kata, hidden, trialsOf, notes, quick), trialsOf };
  });
  if (!quick) await passed.save(trialsOf);
  return result(tests);
}

async function checkServer(kata: LoadedKata, runtime: Runtime, notes: Notes): Promise<void> {
  const bundled = await notes.attempt('the server can be bundled', () => bundleServer(kata));
  if (bundled === undefined) return;
  notes.note('the server answers what is prepared', await judgeServer(kata, bundled, runtime));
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
