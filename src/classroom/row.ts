import type { Kata } from '../domain/kata.ts';
import type { Failure, Report, StageReport } from '../domain/report.ts';
import { firstLine, titleOf } from '../checks/kata/rules/check-reports.ts';
import type { LedgerEntry } from './ledger.ts';
import { countPoints } from './points.ts';

/** The first thing that went wrong; `stage` and `test` are null where it was outside of them. */
interface FirstFailure {
  stage: string | null;
  test: string | null;
  message: string;
}

/** The verdict on one submission as `--json` prints it, one a line. Fields are never left out. */
export interface Row {
  submission: string;
  kata: string | null;
  /** The version of the kata that the submission was written for. */
  version: number | null;
  /** `error`: it could not be graded, and `firstFailure` says why. */
  state: 'passed' | 'failed' | 'error';
  /** `passed` of `tests` have passed; a stage that did not get its turn is `pending`. */
  stages: { id: string; state: StageReport['state']; passed: number; tests: number }[];
  points: number | null;
  firstFailure: FirstFailure | null;
  /** What an instructor should know beside the verdict: that it was written for another version, for instance. */
  notes: string[];
}

/** Sums up an entry; `kata` is the one that it was graded by. */
export function toRow(
  { submission, kata: slug, version, report, problem, notes }: LedgerEntry,
  kata?: Kata,
): Row {
  const head = { submission, kata: slug ?? null, version: version ?? null };
  if (!report || !kata) {
    const message = problem ?? 'It was not graded.';
    return {
      ...head,
      state: 'error',
      stages: [],
      points: null,
      firstFailure: { stage: null, test: null, message },
      notes,
    };
  }
  return {
    ...head,
    state: report.state === 'passed' ? 'passed' : 'failed',
    stages: report.stages.map(({ id, state, tests }) => ({
      id,
      state,
      passed: tests.filter(({ outcome }) => outcome === 'passed').length,
      tests: tests.length,
    })),
    points: countPoints(
      kata,
      report.stages.filter(({ state }) => state === 'passed').map(({ id }) => id),
    ),
    firstFailure: findFirstFailure(report),
    notes,
  };
}

function findFirstFailure({ stages, death }: Report): FirstFailure | null {
  for (const stage of stages) {
    const [outside] = stage.failures;
    const test = stage.tests.find(({ outcome }) => outcome !== 'passed' && outcome !== 'pending');
    const failure = test?.failures[0] ?? outside;
    if (failure) return toFirstFailure(failure, stage.id, test?.failures[0] && test ? titleOf(test) : null);
  }
  return death ? toFirstFailure(death, null, null) : null;
}

const toFirstFailure = (failure: Failure, stage: string | null, test: string | null): FirstFailure => ({
  stage,
  test,
  message: firstLine(failure) + locationSuffix(failure),
});

/** A syntax error says little without its line. */
const locationSuffix = ({ kind, location }: Failure): string =>
  kind === 'syntax' && location ? ` (${location.file}, line ${String(location.line)})` : '';
