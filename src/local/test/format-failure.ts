import type { ConsoleLine, Failure } from '../../domain/report.ts';
import { plural } from '../../domain/text.ts';
import { plain, plainLine, style, wrap } from '../terminal.ts';
import { failureLines, labelled, type TextStyle } from '../../grading/verdict/failure-text.ts';

const terminal: TextStyle = { ...style, plain, plainLine, wrap };

/** A failure for a terminal. Only `verbose` shows all the steps of a long test. */
export const formatFailure = (failure: Failure, verbose = false): string[] =>
  failureLines(failure, terminal, verbose);

export const formatConsoleLine = ({ level, text }: ConsoleLine): string[] =>
  plain(level === 'log' ? text : `${level}: ${text}`).split('\n');

const maxConsoleLines = 20;

/** What the learner's code printed. Only the end is shown, unless `verbose`. */
export function formatConsole(printed: readonly ConsoleLine[], verbose = false): string[] {
  const lines = printed.flatMap(formatConsoleLine);
  const shown = verbose ? lines : lines.slice(-maxConsoleLines);
  const note = shown.length < lines.length ? ` (the last ${String(shown.length)}; --verbose shows all)` : '';
  return labelled(`${plural(lines.length, 'line')} printed${note}`, shown, terminal);
}
