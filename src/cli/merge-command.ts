import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { toExercises } from '../classroom/to-exercises.ts';
import { loadExercises } from '../classroom/load-exercises.ts';
import { CourseError } from '../domain/course-error.ts';
import { openLedger, resultsFolder } from '../classroom/ledger.ts';
import { formatRow } from '../classroom/format-row.ts';
import { toRow } from '../classroom/row.ts';
import { missingShards } from '../classroom/shard.ts';
import { writeReports } from '../classroom/reports/write-reports.ts';
import { openGradebook } from '../classroom/students/gradebook.ts';
import { checkRoster } from '../classroom/students/roster-check.ts';
import { plural } from '../domain/text.ts';
import { printRosterCheck, readStudentOptions, warnAboutBroken } from './class-options.ts';
import type { CommandOptions } from './command-options.ts';
import { printLmsNotes, readReportOptions, readWeights } from './result-options.ts';

/**
 * `kata merge`: combines the results of `grade --shard` in or below `folders`, and writes the reports for the
 * whole class into `--out`. Resolves to whether every shard is present.
 */
export async function mergeCommand(
  folder: string,
  folders: readonly string[],
  options: CommandOptions,
): Promise<boolean> {
  const { out = '', json = false } = options;
  const { roster, policy } = await readStudentOptions(options);
  const [weights, reportOptions] = [readWeights(options), readReportOptions(options, roster)];
  const resultsDir = resultsFolder(resolve(out));
  const found = (await Promise.all(folders.map(findResults))).flat();
  if (found.length === 0) {
    const names = folders.map((name) => `\`${name}\``).join(', ');
    throw new CourseError(
      `There are no results in ${names}`,
      'Use the folders that were passed to `grade --out`.',
    );
  }
  await mkdir(resultsDir, { recursive: true });
  for (const path of found) {
    const copy = join(resultsDir, basename(path));
    if (copy !== path) await copyFile(path, copy);
  }
  const loaded = await loadExercises(folder, {});
  warnAboutBroken(loaded);
  const katas = toExercises(loaded, weights);
  const bySlug = new Map(katas.map(({ kata }) => [kata.slug, kata]));
  const ledger = await openLedger(resolve(out));
  const gradebook = openGradebook(ledger, {
    roster,
    policy,
    pointsOf: (entry) => toRow(entry, bySlug.get(entry.kata ?? '')).points,
  });
  let count = 0;
  for await (const entry of gradebook.entries()) {
    count += 1;
    const row = toRow(entry, bySlug.get(entry.kata ?? ''));
    if (json) console.log(JSON.stringify(row));
    else if (row.state === 'error') console.log(formatRow(row));
  }
  printLmsNotes(await writeReports(resolve(out), gradebook, katas, reportOptions), json);
  if (roster) printRosterCheck(await checkRoster(gradebook, resolve(out), reportOptions.separator), json);
  await ledger.close();
  const missing = missingShards((await readdir(resultsDir)).sort());
  for (const shard of missing) console.error(`Shard ${shard} is missing or did not finish.`);
  if (!json) console.log(`${plural(count, 'submission')}\nSee ${join(out, 'index.html')}`);
  return missing.length === 0;
}

/**
 * Finds ledger and marker files at any depth, because artifacts downloaded from CI have an extra folder
 * level.
 */
async function findResults(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile() && /\.(?:jsonl|done)$/.test(entry.name))
    .filter(({ parentPath }) => basename(parentPath) === basename(resultsFolder('')))
    .map(({ parentPath, name }) => resolve(parentPath, name));
}
