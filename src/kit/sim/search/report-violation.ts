import { isKeyLine, StoryLog, type StorySize } from '../../story-log.ts';
import type { Violation } from '../run.ts';

/** How much is told of what is long: how it begins, and what leads to the end. */
export const STORY_SIZES = { schedule: { first: 8, last: 2 }, trace: { first: 8, last: 30 } };

/** The first and the last lines, and between them those in which a node changes. */
export const abridge = (lines: readonly string[], size: StorySize): string[] => {
  const log = new StoryLog(size);
  for (const line of lines) log.add(line, isKeyLine(line));
  return log.lines();
};

/** What a test throws for a violation: the node's own error, if that is what it was. */
export const violationError = ({ violation }: { readonly violation: Violation }): unknown => {
  const { error, message, expected, received } = violation;
  if (violation.rule === 'exception' && typeof error === 'object' && error) return error;
  return Object.assign(new Error(message), expected !== undefined && { expected, actual: received });
};
