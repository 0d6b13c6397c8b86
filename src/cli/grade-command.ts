import { createHash } from 'node:crypto';
import { access, mkdir, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { courseRoot, realPath } from '../loaders/root.ts';
import { CourseError } from '../domain/course-error.ts';
import { toExercises } from '../classroom/to-exercises.ts';
import { loadExercises } from '../classroom/load-exercises.ts';
import { gradeClass } from '../classroom/grade-class.ts';
import { openLedger, resultsFolder } from '../classroom/ledger.ts';
import { maxPoints } from '../classroom/points.ts';
import { formatRow } from '../classroom/format-row.ts';
import { toRow } from '../classroom/row.ts';
import type { GradeRow } from '../classroom/row.ts';
import { doneMarkerName, parseShard } from '../classroom/shard.ts';
import { writeReports } from '../classroom/reports/write-reports.ts';
import { openGradebook } from '../classroom/students/gradebook.ts';
import { checkRoster } from '../classroom/students/roster-check.ts';
import { printRosterCheck, readStudentOptions, warnAboutBroken } from './class-options.ts';
import type { CommandOptions } from './command-options.ts';
import { printLmsNotes, readJobs, readReportOptions, readWeights } from './result-options.ts';

/**
 * `grade`: grades the submissions at `paths` and prints each student's row as it arrives, as text or as a line of
 * JSON. Resolves to whether every gradable submission was graded. An unreadable file is reported as a row and
 * does not fail the command.
 */
export async function gradeCommand(
  folder: string,
  paths: readonly string[],
  options: CommandOptions,
): Promise<boolean> {
  await checkPaths(paths);
  const shard = options.shard === undefined ? undefined : parseShard(options.shard);
  const { roster, policy } = await readStudentOptions(options);
  const [weights, concurrency] = [readWeights(options), readJobs(options)];
  const reportOptions = readReportOptions(options, roster);
  const loaded = await loadExercises(folder, options);
  warnAboutBroken(loaded);
  const exercises = toExercises(loaded, weights);
  const katas = new Map(exercises.map(({ kata }) => [kata.slug, kata]));
  const counts = { passed: 0, failed: 0, error: 0 };
  const printResult = (row: GradeRow): void => {
    counts[row.state] += 1;
    const kata = katas.get(row.kata ?? '');
    const points = options.points && kata ? maxPoints(kata) : undefined;
    console.log(options.json ? JSON.stringify(row) : formatRow(row, points));
  };
  exitOnSignals();
  const out = options.out === undefined ? undefined : realPath(options.out);
  const dir =
    out ??
    resumeFolder([
      folder,
      options.kata ?? options.challenge,
      options.shard,
      ...paths.map((path) => resolve(path)),
    ]);
  const ledger = await openLedger(dir);
  const except = options.roster === undefined ? [dir] : [dir, realPath(options.roster)];
  const request = { ...loaded, paths, concurrency, except, roster, policy, weights };
  const ok = await gradeClass(
    { ...request, runPrograms: options.runPrograms, ...(shard && { shard }) },
    ledger,
    printResult,
  );
  const gradebook = openGradebook(ledger, {
    roster,
    policy,
    pointsOf: (entry) => toRow(entry, katas.get(entry.kata ?? '')).points,
  });
  if (out !== undefined && !shard)
    printLmsNotes(await writeReports(out, gradebook, exercises, reportOptions), options.json);
  if (roster && !shard)
    printRosterCheck(await checkRoster(gradebook, out, reportOptions.separator), options.json);
  if (shard && ok) {
    await mkdir(resultsFolder(dir), { recursive: true });
    await writeFile(join(resultsFolder(dir), doneMarkerName(shard)), '');
  }
  await ledger.close();
  if (out === undefined && ok) await rm(dir, { recursive: true, force: true });
  if (!options.json) {
    const { passed, failed, error } = counts;
    console.log(`\n${String(passed)} passed, ${String(failed)} failed, ${String(error)} not graded`);
    if (options.out !== undefined && !shard) console.log(`See ${join(options.out, 'index.html')}`);
  }
  return ok;
}

/** Reports a mistyped path before any grading starts. */
async function checkPaths(paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    await access(path).catch(() => {
      throw new CourseError(`There is no file or folder \`${path}\``, 'Nothing was graded.');
    });
  }
}

/** Where the ledger is kept without `--out`, so that the same command can resume after an interruption. */
const resumeFolder = (command: readonly unknown[]): string =>
  join(
    courseRoot,
    '.cache',
    'grade',
    createHash('sha256').update(JSON.stringify(command)).digest('hex').slice(0, 16),
  );

/** Exiting runs the handlers that kill the engines, so a looping engine does not outlive the grader. */
function exitOnSignals(): void {
  process.setMaxListeners(0); // Each engine adds an exit listener.
  process.once('SIGINT', () => process.exit(130));
  process.once('SIGTERM', () => process.exit(143));
}
