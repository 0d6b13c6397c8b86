import type { Failure, TestReport } from '../../../domain/report.ts';

/** Failed tests that seem to go back to one mistake. */
export interface FailureGroup {
  /** The one that tells it most directly. */
  lead: TestReport;
  /** The others, in the order of the suite. */
  others: TestReport[];
}

/** How a search for a failing case begins its story: what it found is right, but less to the point. */
const isFromSearch = ({ story }: Failure): boolean => story?.[0]?.startsWith('(') ?? false;

/** Whether a test fails by itself, with a story that its author wrote. */
const isPlain = ({ outcome, failures: [failure] }: TestReport): boolean =>
  outcome === 'failed' && failure !== undefined && failure.trace === undefined && !isFromSearch(failure);

/** How long it takes to see what a failed test is about, in handfuls of steps: one step more or less changes nothing. */
function readingCost({ outcome, failures: [failure] }: TestReport): number {
  if (!failure) return Infinity;
  const penalty = (failure.trace === undefined ? 0 : 40) + (isFromSearch(failure) ? 10 : 0);
  return Math.floor(((failure.story?.length ?? 0) + penalty + (outcome === 'failed' ? 0 : 20)) / 4);
}

/**
 * What a failure has in common with others of the same cause: what was thrown and where or, of a comparison, which
 * property it is about, the kinds of the values, and the method that was called last.
 */
function signatureOf({ failures: [failure] }: TestReport): string {
  if (!failure) return '';
  const { kind, message, location } = failure;
  const normalized = message
    .replace(/'(?:[^'\\]|\\.)*'/g, "''")
    .replace(/\d[\d.,]*/g, '0')
    .replace(/\[.*?\](?=, received|$)/g, '[]')
    .replace(/^\S*[.\]](?=\w+: expected )/, '');
  return `${kind} ${normalized} ${location?.method ?? location?.line ?? ''}`;
}

/**
 * The failed tests by what seems to be their cause, in the order of the suite, which begins with a stage's rule. Only what
 * a search found or a clock ended does not come first if there is something plainer.
 */
export function groupFailures(tests: readonly TestReport[]): FailureGroup[] {
  const groups = new Map<string, TestReport[]>();
  for (const test of tests) {
    const signature = signatureOf(test);
    groups.set(signature, [...(groups.get(signature) ?? []), test]);
  }
  const failureGroups = [...groups.values()].map((group) => {
    const lead = mostDirect(group) as TestReport;
    return { lead, others: group.filter((test) => test !== lead) };
  });
  const first = failureGroups.find(({ lead }) => isPlain(lead)) ?? failureGroups[0];
  return [...failureGroups].sort((a, b) => Number(b === first) - Number(a === first));
}

/** The test whose story is the shortest; the earlier one of two. */
const mostDirect = (tests: readonly TestReport[]): TestReport | undefined =>
  [...tests].sort((a, b) => readingCost(a) - readingCost(b))[0];

/** Whether a test has been judged, and did not pass. */
export const isFailed = ({ outcome }: TestReport): boolean =>
  outcome === 'failed' || outcome === 'timeout' || outcome === 'crashed';

/** The failed test that a stage is told by. */
export const leadingFailure = (tests: readonly TestReport[]): TestReport | undefined =>
  groupFailures(tests.filter(isFailed))[0]?.lead;
