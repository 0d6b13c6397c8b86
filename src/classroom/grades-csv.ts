import { toCsv } from './csv.ts';
import type { Standing } from './standing.ts';

const head = [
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
export const gradesCsv = (standings: readonly Standing[]): string => toCsv([head, ...standings.map(toCells)]);

const toCells = (one: Standing): (string | number | null)[] => [
  one.submission,
  one.kata,
  one.version,
  one.state,
  one.points,
  one.stages.filter(({ state }) => state === 'passed').length,
  one.stages.length,
  one.firstFailure?.stage ?? null,
  one.firstFailure?.test ?? null,
  one.firstFailure?.message ?? null,
  one.notes.join(' '),
  one.source,
];
