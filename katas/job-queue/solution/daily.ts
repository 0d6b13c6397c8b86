const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

/** Returns how many minutes local time is ahead of UTC at an instant. */
type Zone = (instant: number) => number;

/**
 * Converts a wall-clock time, given in ms as if it were UTC, to an instant. When the clocks go back, a repeated
 * time maps to its first occurrence. When they go forward, a skipped time uses the offset from before the change.
 */
function toInstant(wallTime: number, zone: Zone): number {
  const withOffset = (minutes: number): number => wallTime - minutes * MINUTE;
  const before = withOffset(zone(wallTime - DAY));
  const after = withOffset(zone(wallTime + DAY));
  const isValid = (instant: number): boolean => instant + zone(instant) * MINUTE === wallTime;
  return !isValid(before) && isValid(after) ? after : before;
}

/** Returns the latest instant up to `now` at which the local time was `time`, such as `'02:30'`. */
export function latestOccurrence(time: string, now: number, zone: Zone): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  const timeOfDay = (hours * 60 + minutes) * MINUTE;
  const today = Math.floor((now + zone(now) * MINUTE) / DAY) * DAY;
  // A daylight-saving change can cross midnight, so today and yesterday are not the only candidates.
  const candidates = [1, 0, -1, -2].map((day) => toInstant(today + day * DAY + timeOfDay, zone));
  return Math.max(...candidates.filter((instant) => instant <= now));
}
