import type { Design } from './design.ts';
import { kindNames } from './kinds.ts';

/** Two digits are what a run is worth: `230 ms`, `1.2 s`. */
export function inTime(ms: number): string {
  if (ms >= 99_500) return `${inNumber(ms / 60_000)} min`;
  return ms >= 995 ? `${inNumber(ms / 1_000)} s` : `${inNumber(ms)} ms`;
}

/** `0.4 %`, `12 %`, `170 %`. */
export const inPercent = (share: number): string => `${inNumber(share * 100)} %`;

/** Two digits, and thousands apart: `1,200`. */
export const inNumber = (value: number): string => Number(value.toPrecision(2)).toLocaleString('en');

/** `1 request`, `1,200 requests`. */
export const inCount = (count: number, one: string): string =>
  `${inNumber(count)} ${one}${count === 1 ? '' : 's'}`;

/** A part’s name as a sentence says it. */
export const nameOf = ({ parts }: Pick<Design, 'parts'>, id: string): string => {
  const part = parts[id];
  return part ? (part.title ?? kindNames[part.kind]) : id;
};
