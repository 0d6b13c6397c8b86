import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { LogLevel } from '@stryker-mutator/api/core';
import { Stryker } from '@stryker-mutator/core';
import { format, resolveConfig } from 'prettier';
import { loadKata, type LoadedKata } from '../../../loaders/katas/katas.ts';
import { shown } from '../../../loaders/problems.ts';
import { courseRoot, root } from '../../../loaders/root.ts';
import { CourseError } from '../../../domain/course-error.ts';
import { mutationScore, type Mutation } from '../../../domain/mutation.ts';
import { chooseKatas } from '../../../loaders/katas/choose-katas.ts';
import { fingerprint, judgeStrength } from './strength.ts';
import { summariseMutants } from './survivors.ts';

/** How many mutants are tried at once. */
const concurrency = 2;

/**
 * The command `mutate`: lets Stryker change the solution of each kata in one place at a time, and counts how
 * many of these mutants the hidden suites notice. Writes `mutation.json` into the kata's folder; resolves to
 * whether the suites are strong enough and every survivor has its reason.
 */
export async function mutate(
  katas: string,
  slugs: readonly string[],
  log: (text: string) => void,
): Promise<boolean> {
  let ok = true;
  for (const slug of await chooseKatas(katas, slugs)) {
    const kata = await loadKata(join(katas, slug));
    const previous = kata.mutation?.survivors ?? [];
    log(`\n${slug}: the solution is being mutated; this takes minutes.`);
    const outcomes = await runStryker(kata);
    const measured = summariseMutants(outcomes, kata.solution, await fingerprint(kata), previous);
    await writeMutationFile(join(kata.dir, 'mutation.json'), measured);
    const problems = judgeStrength(slug, measured, measured.fingerprint);
    log(formatScore(measured, problems));
    ok &&= problems.length === 0;
  }
  return ok;
}

async function runStryker({ dir, starter, solution }: LoadedKata) {
  const folder = shown(dir);
  // What the learner is given is not what the suites judge.
  const provided = Object.keys(solution).filter((path) => starter[path] === solution[path]);
  if (folder === dir)
    throw new CourseError(`\`${dir}\` lies outside the project`, 'Put the kata into `katas/`.');
  process.chdir(courseRoot); // Stryker takes the working folder for the project.
  const stryker = new Stryker({
    mutate: [`${folder}/solution/**/*.ts`, ...provided.map((path) => `!${folder}/solution/${path}`)],
    testRunner: 'lockstep',
    plugins: [pathToFileURL(join(root, 'src/checks/kata/mutate/engine-runner.ts')).href],
    testRunnerNodeArgs: ['--import', pathToFileURL(join(root, 'bin/strip-types.mjs')).href],
    // Stryker works on a copy of the kata alone.
    ignorePatterns: ['/*', '!/katas', '/katas/*', `!/${folder}`],
    tempDirName: '.cache/stryker',
    coverageAnalysis: 'off',
    // A loop is ended, and told from slowness, by the grader's own watchdog.
    timeoutMS: 120_000,
    concurrency,
    // The enum exists for the compiler alone.
    logLevel: 'error' as LogLevel,
    reporters: process.stdout.isTTY ? ['progress'] : [],
    allowConsoleColors: false,
  });
  return stryker.runMutationTest().catch((error: unknown) => {
    throw new CourseError(
      `\`${folder}\` could not be mutated: ${(error as Error).message}`,
      `See whether \`npm run kata -- check ${basename(dir)}\` passes.`,
    );
  });
}

async function writeMutationFile(path: string, measured: Mutation): Promise<void> {
  const text = JSON.stringify(measured);
  const formatted = await format(text, { ...(await resolveConfig(path)), filepath: path });
  if ((await readFile(path, 'utf8').catch(() => '')) !== formatted) await writeFile(path, formatted);
}

const formatScore = (measured: Mutation, problems: readonly string[]): string =>
  [
    `${String(measured.killed)} of ${String(measured.mutants)} mutants are killed: ${String(mutationScore(measured))} %`,
    ...problems.map((problem) => `  ✗ ${problem}`),
  ].join('\n');
