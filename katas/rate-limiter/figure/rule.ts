import type { Input } from './trace.ts';

export const second = 1_000;

/** The maximum number of requests allowed in any second. */
export const mostIn = ({ kind, limit, burst }: Input): number => (kind === 'bucket' ? limit + burst : limit);

/**
 * Whether a request at `at` is within the limit, given those allowed before. This is the specification,
 * independent of any limiter.
 */
function fits({ kind, limit, burst }: Input, passed: readonly number[], at: number): boolean {
  if (kind === 'window') return passed.filter((time) => time > at - second).length < limit;
  const mostSince = (time: number) => burst + (limit * (at - time)) / second;
  return burst > 0 && passed.every((time, index) => passed.length - index + 1 <= mostSince(time));
}

/** The index of the limiter's first wrong decision, if any. */
export function firstWrong(input: Input, allowed: readonly boolean[]): number | undefined {
  const passed: number[] = [];
  for (const [place, isAllowed] of allowed.entries()) {
    const at = input.times[place] as number;
    if (isAllowed !== fits(input, passed, at)) return place;
    if (isAllowed) passed.push(at);
  }
  return undefined;
}

/** The decisions of a fixed-window counter that resets every second. */
export function counterOf({ limit, times }: Input): boolean[] {
  const counts = new Map<number, number>();
  return times.map((at) => {
    const full = Math.floor(at / second);
    const count = (counts.get(full) ?? 0) + 1;
    counts.set(full, count);
    return count <= limit;
  });
}

/** The number of requests allowed in the second that starts at `from`. */
export const countFrom = (from: number, times: readonly number[], allowed: readonly boolean[]): number =>
  times.filter((at, place) => allowed[place] && at >= from && at < from + second).length;

/** The highest number of requests allowed in any one-second interval. */
export const fullest = (times: readonly number[], allowed: readonly boolean[]): number =>
  Math.max(0, ...times.map((at) => countFrom(at, times, allowed)));
