import type { Standing } from './standing.ts';
type Cell = string | number | null;

/**
 * Formats rows so that a spreadsheet opens them correctly on a double click. Excel needs a byte-order mark
 * for UTF-8, and semicolons as separators if the `decimal` mark is a comma. No cell becomes a formula,
 * whatever name a learner enters (https://owasp.org/www-community/attacks/CSV_Injection).
 */
export function toCsv(rows: readonly (readonly Cell[])[], decimal = decimalMark()): string {
  const separator = decimal === ',' ? ';' : ',';
  const cell = (value: Cell): string =>
    typeof value === 'string' ? quoted(value) : String(value ?? '').replace('.', decimal);
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join('')}`;
}

/** The decimal mark of the system's locale. */
const decimalMark = (): string => (new Intl.NumberFormat().format(1.5).includes(',') ? ',' : '.');

/**
 * Text that a spreadsheet would read as a formula, a date or a different number: `=1+1`, `3-4`, `00123`,
 * `1e5`.
 */
const misreadBySpreadsheets = /^\s*[=+\-@＝＋－＠]|^0\d|^\d{16}|^\d+\s*[-/.:e]\s*\d/i;

function quoted(value: string): string {
  const text = value.replaceAll('\0', '');
  const safe = misreadBySpreadsheets.test(text) ? `'${text}` : text;
  return /[",;\s]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

const columns = [
  'submission',
  'kata',
  'version',
  'state',
  'points',
  'stages passed',
  'stages',
  'stage',
  'test',
  'reason',
  'notes',
  'file',
];

/** The text of `grades.csv`: one row per submission, with its progress and first failure. */
export const gradesCsv = (standings: readonly Standing[]): string =>
  toCsv([columns, ...standings.map(toCells)]);

const toCells = (standing: Standing): (string | number | null)[] => [
  standing.submission,
  standing.kata,
  standing.version,
  standing.state,
  standing.points,
  standing.stages.filter(({ state }) => state === 'passed').length,
  standing.stages.length,
  standing.firstFailure?.stage ?? null,
  standing.firstFailure?.test ?? null,
  standing.firstFailure?.message ?? null,
  standing.notes.join(' '),
  standing.source,
];
