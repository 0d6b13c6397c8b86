import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { adjustedGrades } from '../classroom/adjustments/adjusted-grades.ts';
import { exerciseOf } from '../classroom/adjustments/adjustments.ts';
import {
  describeCopied,
  describeOnlyIn,
  mergeAdjustments,
} from '../classroom/adjustments/merge-adjustments.ts';
import { findNewOverrides, saveOverrides } from '../classroom/adjustments/overrides.ts';
import { openTerm } from '../classroom/assignments.ts';
import { formatRow, withoutControls } from '../classroom/format-row.ts';
import { openGraders } from '../classroom/graders/graders.ts';
import { listResults, openLedger, resultsFolder } from '../classroom/results/ledger.ts';
import { loadExercises } from '../classroom/load-exercises.ts';
import { readSettings, saveSettings, settingsOf, type Settings } from '../classroom/results/settings.ts';
import { listUnfinished } from '../classroom/shard.ts';
import { CourseError } from '../domain/course-error.ts';
import { plural } from '../domain/text.ts';
import { readGradingOptions, reportTerm, warnAboutBroken } from './class-options.ts';
import type { CommandOptions } from './command-options.ts';
import { readSeparator } from './result-options.ts';

/**
 * `merge`: combines the results of `grade --shard` in or below `folders`, and writes the reports for the
 * whole class into `--out`. It runs no submission. Resolves to whether every shard is present.
 */
export async function mergeCommand(
  folder: string,
  folders: readonly string[],
  options: CommandOptions,
): Promise<boolean> {
  const { out = '', json = false } = options;
  const given = await readGradingOptions(options);
  const resultsDir = resultsFolder(resolve(out));
  const found = (await Promise.all(folders.map(findResults))).flat();
  if (found.length === 0) {
    const names = folders.map((name) => `\`${name}\``).join(', ');
    throw new CourseError(
      `There are no results in ${names}`,
      'Use the folders that were passed to `grade --out`.',
    );
  }
  const outputFolders = new Set(found.map((path) => dirname(dirname(path))));
  const merged = await readSettings(oldestFirst(found));
  const lastKatas = merged.at(-1)?.katas ?? [];
  const current = { ...given, katas: options.kata === undefined ? lastKatas : [options.kata] };
  const earlier = await readSettings(oldestFirst([...found, ...(await listResults(out, '.json'))]));
  const others = [...outputFolders].filter((one) => one !== resolve(out));
  const all = [resolve(out), ...others];
  const gradesOf = adjustedGrades(all, [...earlier, current]);
  const overrides = await findNewOverrides(all);
  const { copied, onlyInOut } = await mergeAdjustments(others, out, gradesOf, readSeparator(options));
  await saveOverrides(out, overrides);
  for (const row of copied) console[json ? 'error' : 'log'](withoutControls(describeCopied(row)));
  await mkdir(resultsDir, { recursive: true });
  for (const path of found) {
    const copy = join(resultsDir, basename(path));
    if (copy !== path) await copyFile(path, copy);
  }
  const mergedKatas = merged.flatMap(({ katas }) => katas);
  // Older results have no settings that list their katas.
  const kept = onlyInOut.filter(
    (row) => merged.length === 0 || mergedKatas.includes(exerciseOf(row, mergedKatas)),
  );
  const warnings = others.length > 0 ? describeOnlyIn(out, kept) : [];
  return rewriteReports(folder, options, given, lastKatas[0], warnings);
}

const oldestFirst = (paths: readonly string[]): string[] =>
  paths.toSorted((a, b) => (basename(a) < basename(b) ? -1 : 1));

/**
 * Writes the reports of `--out` from its stored results. The `given` options apply to `--kata`, or else to the
 * assignment of `defaultKata`. Resolves to whether every shard of that assignment is present.
 */
export async function rewriteReports(
  folder: string,
  options: CommandOptions,
  given: Partial<Settings>,
  defaultKata?: string,
  commandWarnings: readonly string[] = [],
): Promise<boolean> {
  const { out = '', json = false, kata } = options;
  const separator = readSeparator(options);
  const loaded = await loadExercises(folder, {});
  warnAboutBroken(loaded);
  const ledger = await openLedger(resolve(out));
  const earlier = await readSettings(await listResults(out, '.json'));
  const graded = [...new Set(ledger.list().map((one) => one.kata ?? ''))];
  if (kata !== undefined && !graded.includes(kata) && kata !== defaultKata)
    throw new CourseError(`There are no results for \`${kata}\``, `There are for: ${graded.join(', ')}.`);
  const older = graded.filter((one) => !settingsOf(earlier, one));
  const main = kata ?? defaultKata ?? older[0] ?? graded[0];
  const last = settingsOf(earlier, main ?? '');
  const settings: Settings = {
    ...last,
    katas:
      kata === undefined ? (last?.katas.filter((one) => settingsOf(earlier, one) === last) ?? older) : [kata],
    // The stored roster is only a fallback, and `--overwrite` holds for one command.
    roster: undefined,
    overwrite: undefined,
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
  };
  const graders = await openGraders(loaded);
  const term = await openTerm(ledger, graders, earlier, settings);
  await saveSettings(ledger, settings);
  let count = 0;
  for (const { gradebook, rowOf, isCurrent } of term.assignments) {
    for await (const entry of gradebook.entries()) {
      count += 1;
      const row = rowOf(entry);
      if (json) console.log(JSON.stringify(row));
      else if (isCurrent && (row.state === 'error' || row.notes.length > 0)) console.log(formatRow(row));
    }
  }
  const warnings = async (): Promise<string[]> => [...commandWarnings, ...(await term.warnings())];
  await reportTerm({ ...term, warnings }, { out: resolve(out), json, separator });
  await Promise.all([ledger.close(), graders.close()]);
  if (!json) console.log(`${plural(count, 'submission')}\nSee ${join(out, 'index.html')}`);
  return (await listUnfinished(out, settings)).length === 0;
}

/**
 * Finds the files of `results/` at any depth, because artifacts downloaded from CI have an extra folder
 * level.
 */
async function findResults(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile() && /\.(?:jsonl|done)$|^(?:0|[\d-]+T.+Z-\w{8})\./.test(entry.name))
    .filter(({ parentPath }) => basename(parentPath) === basename(resultsFolder('')))
    .map(({ parentPath, name }) => resolve(parentPath, name));
}
