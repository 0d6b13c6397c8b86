import { isDeepStrictEqual } from 'node:util';
import { openAdjuster } from './adjustments/adjuster.ts';
import type { LoadedExercise } from './exercise.ts';
import type { Graders } from './graders/graders.ts';
import type { Ledger } from './results/ledger.ts';
import type { LedgerEntry } from './results/ledger-entry.ts';
import { openComparison } from './lms/compare-grades.ts';
import { toRow, type GradeRow } from './row.ts';
import {
  describeChanges,
  settingsOf,
  withRemembered,
  type Settings,
  weightsFor,
} from './results/settings.ts';
import { listUnfinished } from './shard.ts';
import { openGradebook, type Gradebook } from './students/gradebook.ts';
import { withTeams } from './students/roster.ts';
import type { Student } from './students/student.ts';
import { toExercises } from './to-exercises.ts';
import { describePageDifferences } from './page-differences.ts';

/** The katas that one command graded, usually one. Each assignment in a folder has its own roster and scoring. */
export interface Assignment {
  settings: Settings;
  /** The running command is about it. */
  isCurrent: boolean;
  /** An older release graded it, and did not store its settings. */
  isUnknown: boolean;
  /** Whether the running command has another export from the LMS than the last. */
  hasNewRoster: boolean;
  /** Tells its feedback pages from those of the folder's first assignment, for which it is undefined. */
  id: string | undefined;
  exercises: LoadedExercise[];
  gradebook: Gradebook;
  rowOf(entry: LedgerEntry): GradeRow;
}

/** All assignments of a folder. `warnings` is complete once their entries have been read. */
export interface Term {
  assignments: Assignment[];
  warnings: () => Promise<string[]>;
}

const oldWorksheetWarning =
  'The worksheet is from an earlier download, so adjustments may miss late work. Pass a new one as `--roster`.';

/** `current` are the settings of the running command, and `expected` the students whose attempts it will add. */
export async function openTerm(
  ledger: Ledger,
  graders: Graders,
  earlier: readonly Settings[],
  current: Settings,
  expected: readonly Student[] = [],
): Promise<Term> {
  const all = [...earlier, current];
  const stored = ledger.list();
  const graded = [...new Set(stored.flatMap(({ kata }) => kata ?? []))];
  const [first = current.katas[0] ?? ''] = graded;
  const unknown: Settings = {
    katas: graded.filter((kata) => !settingsOf(all, kata)),
    // Moodle's participant numbers differ between assignments.
    roster: current.roster?.format === 'moodle' ? undefined : current.roster,
  };
  const ownerOf = (kata = ''): Settings =>
    settingsOf([unknown, ...all], kata) ?? settingsOf([unknown, ...all], first) ?? current;
  const adjuster = await openAdjuster(ledger.dir, graders.course.known);
  const open = async (own: Settings): Promise<Assignment> => {
    const katas = own.katas.filter((kata) => ownerOf(kata) === own);
    const before = all.slice(0, Math.max(0, all.indexOf(own)));
    const remembered = withRemembered({ ...own, katas }, before);
    const settings = { ...remembered, roster: withTeams(remembered.roster, remembered.groups) };
    const exercises = toExercises(graders.course, own).filter(({ kata }) => katas.includes(kata.slug));
    const kataOf = (entry: LedgerEntry) => exercises.find(({ kata }) => kata.slug === entry.kata)?.kata;
    const rowOf = (entry: LedgerEntry): GradeRow => toRow(entry, kataOf(entry));
    const compare = await openComparison(ledger.dir, own === unknown ? [] : exercises, settings);
    const gradebook = openGradebook(
      stored.filter(({ kata }) => ownerOf(kata) === own),
      {
        ...settings,
        pointsOf: (entry) => rowOf(entry).points,
        // A verdict for partial credit serves without it too.
        isOutdated: async ({ kata = '', standard }) =>
          own === unknown ||
          !(
            (!weightsFor(own, kata) && (await graders.isCurrent(kata, false, standard))) ||
            (await graders.isCurrent(kata, true, standard))
          ),
        names: adjuster.names,
        worthOf: (attempt, names) => adjuster.worthOf(attempt, names, kataOf(attempt)),
        finish(entry, names) {
          const adjusted = adjuster.adjust(entry, names, kataOf(entry));
          return compare(adjusted, rowOf(adjusted).points);
        },
      },
      own === current ? expected : [],
    );
    const isCurrent = own === current;
    return {
      settings,
      exercises,
      gradebook,
      rowOf,
      isCurrent,
      isUnknown: own === unknown,
      hasNewRoster:
        isCurrent &&
        !isDeepStrictEqual(settings.roster?.rows, withRemembered({ katas }, before).roster?.rows),
      id: katas.includes(first) ? undefined : katas[0],
    };
  };
  // An assignment whose downloads were all withdrawn still has its adjustments.
  const owners = new Set([
    ...stored.map(({ kata }) => ownerOf(kata)),
    ...adjuster.katas.map(ownerOf),
    current,
  ]);
  const assignments = await Promise.all([...owners].map(open));
  const knownDownloads = earlier.flatMap(({ downloads = [] }) => downloads);
  const hasNewDownload = current.downloads?.some((id) => !knownDownloads.includes(id));
  const hasOldWorksheet = assignments.some(
    ({ isCurrent, hasNewRoster, settings }) =>
      isCurrent && !hasNewRoster && settings.roster?.format === 'moodle',
  );
  const mayMissLateWork =
    hasNewDownload && hasOldWorksheet && current.katas.some(adjuster.hasRowsForLateWork);
  return {
    assignments,
    warnings: async () => [
      ...(await Promise.all(assignments.map(({ settings }) => listUnfinished(ledger.dir, settings)))).flat(),
      ...describeChanges(current, earlier),
      ...describePageDifferences(graders.course, current),
      ...(mayMissLateWork ? [oldWorksheetWarning] : []),
      ...adjuster.listUnapplied(assignments.map(({ settings }) => settings)),
    ],
  };
}
