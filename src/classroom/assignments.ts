import { isDeepStrictEqual } from 'node:util';
import { adjust, exerciseOf, flagExcess, readAdjustments, type Adjustment } from './results/adjustments.ts';
import type { LoadedExercise } from './exercise.ts';
import type { Graders } from './graders/graders.ts';
import type { Ledger } from './results/ledger.ts';
import type { LedgerEntry } from './results/ledger-entry.ts';
import { openComparison } from './lms/compare-grades.ts';
import { maxPoints } from './points.ts';
import { toRow, type GradeRow } from './row.ts';
import { describeChanges, settingsOf, withRemembered, type Settings } from './results/settings.ts';
import { listUnfinished } from './shard.ts';
import { openGradebook, type Gradebook } from './students/gradebook.ts';
import { withTeams } from './students/roster.ts';
import type { Student } from './students/student.ts';
import { toExercises } from './to-exercises.ts';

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
  const adjustments = (await readAdjustments(ledger.dir)).map((one) => ({
    ...one,
    kata: exerciseOf(one, graders.course.known),
  }));
  const matched = new Set<Adjustment>();
  const withoutPoints = new Set<Adjustment>();
  const open = async (own: Settings): Promise<Assignment> => {
    const katas = own.katas.filter((kata) => ownerOf(kata) === own);
    const before = all.slice(0, Math.max(0, all.indexOf(own)));
    const remembered = withRemembered({ ...own, katas }, before);
    const settings = { ...remembered, roster: withTeams(remembered.roster, remembered.groups) };
    const exercises = toExercises(graders.course, own.weights).filter(({ kata }) =>
      katas.includes(kata.slug),
    );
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
            (!own.weights && (await graders.isCurrent(kata, false, standard))) ||
            (await graders.isCurrent(kata, true, standard))
          ),
        finish(entry, refersToStudent) {
          const mine = adjustments.filter(
            ({ kata, student }) => kata === entry.kata && refersToStudent(student),
          );
          let adjusted = entry;
          for (const one of mine) {
            adjusted = adjust(adjusted, rowOf(adjusted).points, one);
            matched.add(one);
            if (adjusted.adjusted === undefined) withoutPoints.add(one);
          }
          const kata = kataOf(entry);
          return compare(kata ? flagExcess(adjusted, maxPoints(kata)) : adjusted, rowOf(adjusted).points);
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
  const whyNotApplied = (one: Adjustment): string[] => {
    const { student, kata } = one;
    if (withoutPoints.has(one))
      return [
        `“${student}” has no graded submission for \`${kata}\`, so give \`points\` instead of \`change\`.`,
      ];
    if (matched.has(one)) return [];
    const { settings } = assignments.find((assignment) => assignment.settings.katas.includes(kata)) ?? {};
    if (!settings)
      return [`that of “${student}” is for \`${kata}\`, which has not been graded into this folder.`];
    const where = settings.roster
      ? `on the roster of \`${kata}\` or among its submissions.`
      : `with a submission for \`${kata}\`. For a student without one, pass \`--roster\`.`;
    return [`“${student}” is not exactly one student or team ${where}`];
  };
  // An assignment whose downloads were all withdrawn still has its adjustments.
  const owners = new Set([...[...stored, ...adjustments].map(({ kata }) => ownerOf(kata)), current]);
  const assignments = await Promise.all([...owners].map(open));
  return {
    assignments,
    warnings: async () => [
      ...(await Promise.all(assignments.map(({ settings }) => listUnfinished(ledger.dir, settings)))).flat(),
      ...describeChanges(current, earlier),
      ...adjustments.flatMap(whyNotApplied).map((why) => `An adjustment was not applied: ${why}`),
    ],
  };
}
