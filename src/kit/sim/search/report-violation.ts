import { StoryLog, type StorySize } from '../../stories/story-log.ts';
import { scheduleLines } from '../format-schedule.ts';
import { traceLines } from '../format-trace.ts';
import type { Violation } from '../run.ts';
import type { Schedule } from '../schedule.ts';
import type { Trace } from '../trace.ts';
import type { StoryLine } from '../../stories/story-lines.ts';

/** How many lines of a long schedule or trace a story shows from its start and from its end. */
const STORY_SIZES = { schedule: { first: 8, last: 2 }, trace: { first: 0, last: 20 } };

/** Keeps the first and last lines, and the key lines between them. */
const abridge = (lines: readonly StoryLine[], size: StorySize, headline: string): StoryLine[] => {
  const log = new StoryLog(size);
  for (const line of lines) log.add(line);
  return log.lines(headline);
};

/** The story of a failed run: its schedule, and then its events. */
export const storyOfRun = (schedule: Schedule, trace: Trace, headline: string): StoryLine[] => [
  ...abridge(scheduleLines(schedule), STORY_SIZES.schedule, headline),
  ...abridge(traceLines(trace), STORY_SIZES.trace, headline),
];

/** The error for a test to throw. If a node threw an object, that object is rethrown. */
export const violationError = ({ violation }: { readonly violation: Violation }): unknown => {
  const { error, message, expected, received } = violation;
  if (violation.rule === 'exception' && typeof error === 'object' && error) return error;
  if (violation.rule === 'determinism') return Object.assign(new Error(message), { rootCause: true });
  return Object.assign(new Error(message), expected !== undefined && { expected, actual: received });
};
