import { listed } from '../../../src/figures/parts/listed.ts';
import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { upOf, type Part } from './model.ts';

/** Says whether the downtime meets the target and, if not, by how much it misses it. */
export function kept(down: number, promised: number): string {
  const ratio = down / promised;
  if (ratio <= 1 + 1e-9) return 'The promise is kept.';
  if (ratio < 1.005) return 'The promise is missed by a hair.';
  return ratio < 1.5
    ? `The downtime is ${percent(ratio - 1)} more than was promised.`
    : `The downtime is ${rounded(ratio)} times what was promised.`;
}

/**
 * Names the components with the largest share of the downtime. Shares that round to the same value are tied.
 */
export function blamed(parts: readonly Part[], shared: number): string {
  const downs = parts.map((part) => 1 - upOf(part, shared));
  const sum = downs.reduce((all, down) => all + down, 0);
  if (sum === 0 || parts.length === 1) return '';
  const most = percent(Math.max(...downs) / sum);
  const worst = parts.filter((_, index) => percent((downs[index] ?? 0) / sum) === most);
  if (worst.length === parts.length) return 'Every part causes the same share of the downtime.';
  const names = listed(worst.map(({ name }) => `“${name}”`));
  return `The largest share of the downtime, ${most}${worst.length > 1 ? ' each' : ''}, is due to ${names}.`;
}
