import { plural } from '../../domain/text.ts';
import type { Design } from './design.ts';
import { kindNames } from './kinds.ts';

/** A run is accurate to two significant digits: `230 ms`, `1.2 s`. */
export function formatDuration(ms: number): string {
  if (ms >= 99_500) return `${formatNumber(ms / 60_000)} min`;
  return ms >= 995 ? `${formatNumber(ms / 1_000)} s` : `${formatNumber(ms)} ms`;
}

/** `0.4 %`, `12 %`, `170 %`. */
export const formatPercent = (share: number): string => `${formatNumber(share * 100)} %`;

/** Two significant digits, with thousands separators: `1,200`. */
export const formatNumber = (value: number): string => Number(value.toPrecision(2)).toLocaleString('en');

/** `1 request`, `1,200 requests`. */
export const formatCount = (count: number, one: string): string => plural(Number(count.toPrecision(2)), one);

/** A component's title, or else the default name of its kind. */
export const displayName = ({ parts }: Pick<Design, 'parts'>, id: string): string => {
  const component = parts[id];
  return component ? (component.title ?? kindNames[component.kind]) : id;
};
