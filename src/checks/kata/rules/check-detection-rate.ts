import type { Report, TestReport } from '../../../domain/report.ts';
import { shareOfRuns } from '../../../kit/found.ts';
import type { LoadedImpostor } from '../../../loaders/katas/katas.ts';
import { catchesImpostor } from './check-impostor.ts';

/** An impostor that only random runs catch must fall within this share of them: the next like it may be luckier. */
const maxShareOfRuns = 1 / 3;

/** What speaks against relying on chance for this impostor: nothing if a scripted test catches it, too. */
export function checkDetectionRate(
  { name, stage }: Pick<LoadedImpostor, 'name' | 'stage'>,
  report: Report,
): string[] {
  const tests = report.stages.find(({ id }) => id === stage)?.tests.filter(catchesImpostor) ?? [];
  const shares = tests.map(shareUntilFailure);
  const earliest = Math.min(...shares);
  if (shares.length === 0 || earliest <= maxShareOfRuns) return [];
  const percent = (share: number): string => `${(share * 100).toFixed(0)} %`;
  return [
    `\`${name}\` is caught only after ${percent(earliest)} of all random runs: make such cases likelier, or write a test for it`,
  ];
}

/** The share of its runs after which a test failed; 0 for one without chance. */
const shareUntilFailure = ({ failures }: TestReport): number =>
  Math.min(...failures.map(({ story = [] }) => shareOfRuns(story) ?? 0), 1);
