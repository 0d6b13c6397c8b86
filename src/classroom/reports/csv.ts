import type { Standing } from './standing.ts';
type Cell = string | number | null;

/**
 * Rows as a file that spreadsheets open right with a click. Excel wants a byte-order mark for UTF-8 and, where a comma
 * stands in numbers, semicolons between cells; `decimal` is what stands there. No cell becomes a formula, whatever a learner
 * calls themselves (https://owasp.org/www-community/attacks/CSV_Injection).
 */
export function toCsv(rows: readonly (readonly Cell[])[], decimal = decimalMark()): string {
  const separator = decimal === ',' ? ';' : ',';
  const cell = (value: Cell): string =>
    typeof value === 'string' ? quoted(value) : String(value ?? '').replace('.', decimal);
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join('')}`;
}

/** What this system's language puts between units and tenths. */
const decimalMark = (): string => (new Intl.NumberFormat().format(1.5).includes(',') ? ',' : '.');

/** What a spreadsheet takes for a formula, and digits that it would read as another number or a day: `00123`, `3-4`, `1e5`. */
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

/** The text of `grades.csv`: a row for each submission, with where it got to and why no further. */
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
