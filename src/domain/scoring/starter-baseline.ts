import type { Report, TestReport } from '../report.ts';

type MarkedTest = TestReport & { passesInStarter?: true | undefined };

/**
 * Marks the tests that the untouched starter passes too, such as “returns undefined for a missing key”. They earn no
 * partial credit. If the starter could not be run, the result has its `death`, because the points would be wrong.
 */
export function withBaseline(report: Report, starter: Report | undefined): Report {
  if (starter?.death?.kind === 'crash') return { ...report, death: starter.death };
  const passing = new Set(
    starter?.stages.flatMap(({ tests }) =>
      tests.filter(({ outcome }) => outcome === 'passed').map(({ id }) => id),
    ),
  );
  const mark = (test: TestReport): MarkedTest => ({
    ...test,
    passesInStarter: passing.has(test.id) || undefined,
  });
  return { ...report, stages: report.stages.map((stage) => ({ ...stage, tests: stage.tests.map(mark) })) };
}

/** Drops the passes that needed no work. A test that the starter passes still counts if it fails. */
export const withoutFreePasses = (tests: readonly MarkedTest[]): TestReport[] =>
  tests.filter(({ outcome, passesInStarter }) => outcome !== 'passed' || !passesInStarter);
