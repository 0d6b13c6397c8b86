import type { Failure, TestReport } from '../../../domain/report.ts';

/** Failed tests that seem to go back to one mistake. */
export interface Cause {
  /** The one that tells it most directly. */
  lead: TestReport;
  /** The others, in the order of the suite. */
  others: TestReport[];
}

/** How a search for a failing case begins its story: what it found is right, but less to the point. */
const isSearched = ({ story }: Failure): boolean => story?.[0]?.startsWith('(') ?? false;

/** Whether a test fails by itself, with a story that its author wrote. */
const isPlain = ({ outcome, failures: [failure] }: TestReport): boolean =>
  outcome === 'failed' && failure !== undefined && failure.trace === undefined && !isSearched(failure);

/** How long it takes to see what a failed test is about, in handfuls of steps: one step more or less changes nothing. */
function detour({ outcome, failures: [failure] }: TestReport): number {
  if (!failure) return Infinity;
  const more = (failure.trace === undefined ? 0 : 40) + (isSearched(failure) ? 10 : 0);
  return Math.floor(((failure.story?.length ?? 0) + more + (outcome === 'failed' ? 0 : 20)) / 4);
}

/**
 * What a failure has in common with others of the same cause: what was thrown and where or, of a comparison, which
 * property it is about, the kinds of the values, and the method that was called last.
 */
function signOf({ failures: [failure] }: TestReport): string {
  if (!failure) return '';
  const { kind, message, location } = failure;
  const words = message
    .replace(/'(?:[^'\\]|\\.)*'/g, "''")
    .replace(/\d[\d.,]*/g, '0')
    .replace(/\[.*?\](?=, received|$)/g, '[]')
    .replace(/^\S*[.\]](?=\w+: expected )/, '');
  return `${kind} ${words} ${location?.method ?? location?.line ?? ''}`;
}

/**
 * The failed tests by what seems to be their cause, in the order of the suite, which begins with a stage's rule. Only what
 * a search found or a clock ended does not come first if there is something plainer.
 */
export function causesOf(tests: readonly TestReport[]): Cause[] {
  const groups = new Map<string, TestReport[]>();
  for (const test of tests) {
    const sign = signOf(test);
    groups.set(sign, [...(groups.get(sign) ?? []), test]);
  }
  const causes = [...groups.values()].map((group) => {
    const lead = mostDirect(group) as TestReport;
    return { lead, others: group.filter((test) => test !== lead) };
  });
  const first = causes.find(({ lead }) => isPlain(lead)) ?? causes[0];
  return [...causes].sort((a, b) => Number(b === first) - Number(a === first));
}

/** The test whose story is the shortest; the earlier one of two. */
const mostDirect = (tests: readonly TestReport[]): TestReport | undefined =>
  [...tests].sort((a, b) => detour(a) - detour(b))[0];

/** Whether a test has been judged, and did not pass. */
export const isFailed = ({ outcome }: TestReport): boolean =>
  outcome === 'failed' || outcome === 'timeout' || outcome === 'crashed';

/** The failed test that a stage is told by. */
export const leadOf = (tests: readonly TestReport[]): TestReport | undefined =>
  causesOf(tests.filter(isFailed))[0]?.lead;
