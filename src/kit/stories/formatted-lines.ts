/** Keeps the kind and time of each line of a schedule or a trace, because a suite passes only its text to `say`. */
import type { StoryLine } from './story-lines.ts';
import { testCase } from './test-case.ts';

/** Identifies a line, also after a suite has trimmed it or cut off a clause. */
const keyOf = (text: string): string => text.trim().split(',', 1).join();

/** Returns the texts of lines. A running story remembers the rest. */
export function rememberedTexts(lines: readonly StoryLine[]): string[] {
  for (const line of lines) testCase.current.formattedLines?.set(keyOf(line.text), line);
  return lines.map(({ text }) => text);
}

/** The line with this text, unless the suite has written the text itself. */
export const rememberedLine = (text: string): StoryLine | undefined =>
  testCase.current.formattedLines?.get(keyOf(text));
