import type { Report, TestReport } from '../../../domain/report.ts';
import { shareOfRuns } from '../../../kit/found.ts';
import type { LoadedImpostor } from '../../../loaders/katas/katas.ts';
import { catches } from './check-impostor.ts';

/** An impostor that only random runs catch must fall within this share of them: the next like it may be luckier. */
const longest = 1 / 3;

/** What speaks against relying on chance for this impostor: nothing if a scripted test catches it, too. */
export function judgeLuck({ name, stage }: Pick<LoadedImpostor, 'name' | 'stage'>, report: Report): string[] {
  const tests = report.stages.find(({ id }) => id === stage)?.tests.filter(catches) ?? [];
  const shares = tests.map(foundAfter);
  const least = Math.min(...shares);
  if (shares.length === 0 || least <= longest) return [];
  const percent = (share: number): string => `${(share * 100).toFixed(0)} %`;
  return [
    `\`${name}\` is caught only after ${percent(least)} of all random runs: make such cases likelier, or write a test for it`,
  ];
}

/** The share of its runs after which a test failed; 0 for one without chance. */
const foundAfter = ({ failures }: TestReport): number =>
  Math.min(...failures.map(({ story = [] }) => shareOfRuns(story) ?? 0), 1);
