import { toCsv } from './csv.ts';
import type { Standing } from './standing.ts';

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
