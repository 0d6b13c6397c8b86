/** The kinds of window that the limit on logins permits. A sliding window satisfies all of them. */
import { hourMs, type Exchange } from 'lockstep/lab';

export const loginsPerHour = 5;

/** The starts of windows that follow each other from `origin`, and have one of the times. */
function consecutiveStarts(times: readonly number[], origin: number): number[] {
  const starts = times.map((time) => origin + Math.floor((time - origin) / hourMs) * hourMs);
  return [...new Set(starts)];
}

/** The starts of windows that each begin with the first attempt after the previous window. */
function startsOnDemand(times: readonly number[]): number[] {
  const starts: number[] = [];
  for (const time of times) {
    const previous = starts.at(-1) ?? -Infinity;
    if (time >= previous + hourMs) starts.push(time);
  }
  return starts;
}

/** The latest window with too many attempts. A check that spans a boundary counts on neither side. */
function overfullWindow(allowed: readonly Exchange[], starts: readonly number[]): Exchange[] | undefined {
  const windows = starts.map((start) =>
    allowed.filter(({ sentAt, answeredAt }) => sentAt >= start && answeredAt < start + hourMs),
  );
  return windows.findLast(({ length }) => length > loginsPerHour);
}

/** If no kind of window explains a user's allowed attempts, returns those of a window that `latest` has overfilled. */
export function findExcess(allowed: readonly Exchange[], latest: Exchange): Exchange[] | undefined {
  const times = allowed.map(({ sentAt }) => sentAt).sort((a, b) => a - b);
  const kinds = [consecutiveStarts(times, 0), startsOnDemand(times), consecutiveStarts(times, times[0] ?? 0)];
  const overfull = kinds.map((starts) => overfullWindow(allowed, starts));
  if (overfull.includes(undefined)) return undefined;
  return overfull.find((attempts) => attempts?.includes(latest));
}
