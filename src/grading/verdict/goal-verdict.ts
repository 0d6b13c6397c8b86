import { codeSpansHtml } from '../../domain/code-spans.ts';
import type { Failure } from '../../domain/report.ts';
import type { GoalRun } from '../core/goal.ts';

/** The verdict on a goal in SQL or TypeScript. */
export function goalVerdictHtml(isMet: boolean, reasonHtml: string): string {
  const verdict = `<p class="goal-verdict">${isMet ? '✓ Goal met.' : 'Goal not met yet.'}</p>`;
  return reasonHtml === '' ? verdict : `${verdict}<p class="goal-reason">${reasonHtml}</p>`;
}

/** The verdict on a goal in TypeScript. */
export const goalRunHtml = (run: GoalRun): string =>
  goalVerdictHtml(run.isMet, codeSpansHtml(missedGoalText(run)));

/** A failure of a cell's code, with its line if the code threw it. */
function cellFailureText({ message, location }: Failure): string {
  const isThrown = location !== undefined && location.method === undefined;
  return isThrown ? `${message} (line ${String(location.line)})` : message;
}

/** A failure's message quotes values up to this length, and refers to longer ones as “below”. */
const maxQuotedLength = 70;

/** The case that failed, what happened in it, and why that matters. Empty if no hidden test has failed. */
export function missedGoalText({ missed }: GoalRun): string {
  if (!missed) return '';
  const { story = [], expected = '', received = '', why, isCrash, rootCause } = missed.failure;
  const hasLongValue = Math.max(expected.length, received.length) > maxQuotedLength;
  const lines = [
    !rootCause && `Checked ${missed.test}.`,
    ...story.map((step) => `  ${step}`),
    cellFailureText(missed.failure),
    hasLongValue && `Expected: ${expected}\nReceived: ${received}`,
    // The test's purpose does not explain an error in the reader's code.
    !isCrash && why,
  ];
  return lines.filter(Boolean).join('\n');
}
