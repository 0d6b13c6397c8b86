import { availableParallelism } from 'node:os';
import type { Weights } from '../classroom/exercise.ts';
import { requireColumn } from '../classroom/lms/canvas.ts';
import { separators } from '../classroom/reports/csv.ts';
import type { Separator } from '../classroom/reports/csv.ts';
import type { ReportOptions } from '../classroom/reports/write-reports.ts';
import type { Roster } from '../classroom/students/roster.ts';
import { UsageError } from '../local/local-error.ts';
import { plainLine } from '../local/terminal.ts';
import type { CommandOptions } from './command-options.ts';

/** Reads `--partial` and `--weights`. Undefined if a stage earns all its points or none. */
export function readWeights({ partial, weights }: CommandOptions): Weights | undefined {
  if (!partial && weights === undefined) return undefined;
  const text = weights ?? '2:1';
  const [, core = '0', edge = ''] = /^(\d{1,6}(?:\.\d+)?):(\d{1,6}(?:\.\d+)?)$/.exec(text) ?? [];
  if (Number(core) > 0) return { core: Number(core), edge: Number(edge) };
  throw new UsageError(
    `\`--weights\` takes \`core:edge\`, such as \`3:1\`, with a core weight above 0, not \`${text}\`.`,
  );
}

export function readJobs({ jobs }: CommandOptions): number {
  if (jobs === undefined) return availableParallelism();
  if (/^[1-9]\d{0,2}$/.test(jobs)) return Number(jobs);
  throw new UsageError(`\`--jobs\` takes an integer from 1 to 999, not \`${jobs}\`.`);
}

/** Reads the options of the reports, so that a mistake in one is found before any grading. */
export function readReportOptions(
  { column, separator, revealPrivate }: CommandOptions,
  roster?: Roster,
): ReportOptions {
  if (column !== undefined && roster?.format === 'canvas') requireColumn(roster, column);
  return {
    roster,
    column,
    revealPrivate,
    separator: separator === undefined ? undefined : readSeparator(separator),
  };
}

function readSeparator(text: string): Separator {
  const found = Object.entries(separators).find((spellings) => spellings.includes(text));
  if (found) return found[0] as Separator;
  throw new UsageError(`\`--separator\` takes \`comma\`, \`semicolon\` or \`tab\`, not \`${text}\`.`);
}

/** The overview page has the same notes, so `--json` omits them. */
export function printLmsNotes(notes: readonly string[], json = false): void {
  if (!json && notes.length > 0) console.log(`\n${notes.map(plainLine).join('\n')}`);
}
