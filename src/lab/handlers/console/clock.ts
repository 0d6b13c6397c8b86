/** The one notation for a point in time in the tab _Try_: what its clock shows at that time. */
import { epoch } from '../epoch.ts';

const hourMs = 3_600_000;
/** As in a story, a number within ten years of the run is taken to be a timestamp. */
const timestampRangeMs = 3_650 * 24 * hourMs;
const stringOrNumber = /"(?:[^"\\]|\\.)*"?|-?\d[\d.e+-]*/g;

/** Such as `24:00:01.500`, so that a millisecond still shows after a day. */
export function formatClock(ms: number): string {
  const size = Math.abs(Math.floor(ms));
  const minutesAndSeconds = new Date(size).toISOString().slice(14, 23);
  return `${ms < 0 ? '-' : ''}${Math.floor(size / hourMs)}:${minutesAndSeconds}`;
}

export const formatTimestamp = (time: number): string => formatClock(time - epoch);

/** Replaces the timestamps in a JSON text, which may be cut off. */
export function withClockTimes(json: string): string {
  return json.replace(stringOrNumber, (token) => {
    const isTimestamp = Math.abs(Number(token) - epoch) < timestampRangeMs;
    return isTimestamp ? `‹${formatTimestamp(Number(token))}›` : token;
  });
}
