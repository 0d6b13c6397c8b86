import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { componentAvailability, type Component } from './model.ts';

/** Says whether the downtime meets the target and, if not, by how much it misses it. */
export function describeTarget(down: number, target: number): string {
  const ratio = down / target;
  if (ratio <= 1 + 1e-9) return 'The target is met.';
  if (ratio < 1.005) return 'The target is narrowly missed.';
  return ratio < 1.5
    ? `The downtime is ${percent(ratio - 1)} more than the target allows.`
    : `The downtime is ${rounded(ratio)} times what the target allows.`;
}

/**
 * Names the components with the largest share of the downtime. Shares that round to the same value are tied.
 */
export function describeWorstComponents(parts: readonly Component[], shared: number): string {
  const downtimes = parts.map((part) => 1 - componentAvailability(part, shared));
  const sum = downtimes.reduce((all, down) => all + down, 0);
  if (sum === 0 || parts.length === 1) return '';
  const largestShare = percent(Math.max(...downtimes) / sum);
  const worst = parts.filter((_, index) => percent((downtimes[index] ?? 0) / sum) === largestShare);
  if (worst.length === parts.length) return 'Every component causes the same share of the downtime.';
  const names = formatList(worst.map(({ name }) => `“${name}”`));
  return `The largest share of the downtime, ${largestShare}${worst.length > 1 ? ' each' : ''}, is due to ${names}.`;
}
