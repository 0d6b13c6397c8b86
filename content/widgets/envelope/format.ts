import { bytes, rounded } from 'lockstep/figures/parts/quantity.ts';

/**
 * Uses words and two significant digits from a billion upwards: long numbers are hard to read and overflow on
 * phones.
 */
export const formatLarge = (
  value: number,
  formatSmall: (value: number) => string = (count) => rounded(count),
): string =>
  value < 1e9
    ? formatSmall(value)
    : value.toLocaleString('en', {
        notation: 'compact',
        compactDisplay: 'long',
        maximumSignificantDigits: 2,
      });

const exabyte = 1e18;

/** There is no common unit above the exabyte, so a billion exabytes or more are written in words too. */
export const formatBytes = (count: number): string =>
  count < 1e9 * exabyte ? bytes(count) : `${formatLarge(count / exabyte)}\u00a0EB`;
