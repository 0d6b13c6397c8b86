/** Turns the runs that disprove a draft into obstacles. */
import { firstLine, testsIn, titleOf } from '../../checks/kata/rules/check-reports.ts';
import type { Failure, Report } from '../../domain/report.ts';
import { plural, truncate } from '../../domain/text.ts';
import type { ConvertedSuite } from './convert/kata-files.ts';
import { quoteAll, type Finding } from './finding.ts';
import { hasTypeAssertions, typesRemedy } from './obstacles.ts';

const maxListed = 5;

export function listTitles(titles: readonly string[]): string {
  const more = titles.length - maxListed;
  return quoteAll(titles.slice(0, maxListed)) + (more > 0 ? ` and ${String(more)} more` : '');
}

/** Remedies by the message of a failure, for what differs between the sandbox and Node. The first that fits applies. */
const remedies: [RegExp, string][] = [
  [
    /\b(?:document|window|localStorage|HTMLElement)`? is not defined/,
    'A kata has no DOM. Test the logic without the page.',
  ],
  [
    /\bfetch\b/,
    'A kata has no network. Pass a `fetch` function to the code, or replace the global one with `vi.stubGlobal`.',
  ],
  [
    /is not defined/,
    'Declare or import each name: a kata runs in strict mode, where an assignment does not create a variable.',
  ],
  [
    /Invalid Chai property/,
    'Vitest lacks that matcher. Use another, or add it with `expect.extend` in a file that you name with `--setup`.',
  ],
  [
    /still (?:waiting|running)/,
    'If a test needs more time, pass a limit as its last argument, or use `vi.useFakeTimers()`.',
  ],
  [/skipped$/, 'Every test of a stage must run. Remove the test, or the condition that skips it.'],
];

function describeFailure(failure: Failure): string {
  const place = failure.location ? ` (in \`${failure.location.file}\`)` : '';
  return truncate(firstLine(failure), 300) + place;
}

export function explainFailedSolution({ source }: ConvertedSuite, report: Report): Finding {
  const tests = testsIn(report);
  const general = [report.death ?? [], ...report.stages.map(({ failures }) => failures)]
    .flat()
    .map(describeFailure);
  const failed = tests.filter(
    ({ outcome, failures }) => failures.length > 0 || (outcome === 'skipped' && general.length === 0),
  );
  const byReason = new Map(general.map((reason) => [reason, reason]));
  for (const test of failed) {
    const [reason = test.outcome] = test.failures.map(describeFailure);
    if (!byReason.has(reason)) byReason.set(reason, `\`${titleOf(test)}\`: ${reason}`);
  }
  const advice = new Set(
    [...byReason.keys()].flatMap((reason) => remedies.find(([pattern]) => pattern.test(reason))?.[1] ?? []),
  );
  if (source.tasks.every(({ starter }) => starter === undefined))
    advice.add(
      'Only one version of the code was found. If that is the starter, name the solved one with `--solution`.',
    );
  else if (advice.size === 0)
    advice.add('Correct the solution or the tests, or name others with `--solution` or `--tests`.');
  const headline =
    failed.length > 0
      ? `The solution fails ${String(failed.length)} of ${plural(tests.length, 'test')}:`
      : 'The suite does not run with the solution:';
  const examples = [...byReason.values()].slice(0, maxListed).map((line) => `  ${line}`);
  return { file: source.path, message: [headline, ...examples, ...advice].join('\n') };
}

export function explainPassingStarter({ source, text }: ConvertedSuite): Finding {
  const file = source.path;
  const isDerived = source.tasks.every(({ starter }) => starter === undefined);
  const headline = isDerived
    ? 'The starter that was made from the solution passes every test.'
    : 'The starter passes every test.';
  const usualRemedy = isDerived
    ? 'Write a starter, and name it with `--starter`.'
    : 'Add a test that it fails, or name an unsolved version with `--starter`. If the task is to correct types, it cannot be graded: they are erased before the tests run.';
  return { file, message: `${headline} ${hasTypeAssertions(text) ? typesRemedy : usualRemedy}` };
}
