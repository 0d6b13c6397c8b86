import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { evenly, numberKnob } from '../../../src/figures/parts/knobs.ts';

export const windowS = 60;
export const endS = 300;

export const knobs = {
  /** How far the watermark trails the latest event time, in seconds. */
  wait: numberKnob(0, evenly(0, 90, 5)),
  /**
   * The allowed lateness: for this many seconds, a closed window still accepts events and corrects its
   * result.
   */
  late: numberKnob(0, evenly(0, 120, 10)),
  /** The time shown, in seconds after 12:00. */
  at: numberKnob(endS, evenly(0, endS, 5)),
};
export type State = StateOf<typeof knobs>;

export interface Event {
  happened: number;
  arrived: number;
}

/**
 * Clicks from phones, as event time and delay in seconds. The long delays are phones in a tunnel or on a
 * plane.
 */
const clicks: readonly (readonly [happened: number, delay: number])[] = [
  [4, 1],
  [13, 2],
  [22, 3],
  [31, 1],
  [40, 48],
  [52, 14],
  [64, 1],
  [73, 2],
  [81, 50],
  [92, 2],
  [101, 1],
  [115, 9],
  [124, 2],
  [131, 150],
  [142, 3],
  [151, 2],
  [160, 30],
  [172, 1],
  [184, 2],
  [193, 1],
  [202, 3],
  [211, 38],
  [222, 2],
  [233, 4],
  [244, 1],
  [254, 2],
  [263, 1],
  [274, 2],
  [284, 1],
  [294, 2],
];

export const events: readonly Event[] = clicks
  .map(([happened, delay]) => ({ happened, arrived: happened + delay }))
  .sort((a, b) => a.arrived - b.arrived);

/** An event is counted on time, corrects a result that was already emitted, or is dropped. */
export type Fate = 'counted' | 'corrects' | 'dropped';

export interface Window {
  from: number;
  fates: readonly Fate[];
  /** When the watermark passed the end of the window; `undefined` while it is open. */
  closed: number | undefined;
}

export interface Outcome {
  seen: readonly (Event & { fate: Fate })[];
  windows: readonly Window[];
  /** Each advance of the watermark: its processing time and the new value. */
  watermark: readonly { since: number; stands: number }[];
}

/** Processes the events that have arrived by `at`, in arrival order. */
export function play({ wait, late, at }: State): Outcome {
  const seen: (Event & { fate: Fate })[] = [];
  const watermark = [{ since: 0, stands: -wait }];
  for (const event of events.filter(({ arrived }) => arrived <= at)) {
    const stands = watermark.at(-1)?.stands ?? -wait;
    const end = (Math.floor(event.happened / windowS) + 1) * windowS;
    const fate = stands < end ? 'counted' : stands < end + late ? 'corrects' : 'dropped';
    seen.push({ ...event, fate });
    if (event.happened - wait > stands)
      watermark.push({ since: event.arrived, stands: event.happened - wait });
  }
  const windows = Array.from({ length: endS / windowS }, (_, index): Window => {
    const from = index * windowS;
    return {
      from,
      fates: seen
        .filter(({ happened }) => happened >= from && happened < from + windowS)
        .map(({ fate }) => fate),
      closed: watermark.find(({ stands }) => stands >= from + windowS)?.since,
    };
  });
  return { seen, windows, watermark };
}

/** The mean delay from the end of a window to its result, over the closed windows. */
export function delayOf(windows: readonly Window[]): number | undefined {
  const delays = windows.flatMap(({ from, closed }) =>
    closed === undefined ? [] : [closed - from - windowS],
  );
  return delays.length > 0 ? delays.reduce((sum, delay) => sum + delay, 0) / delays.length : undefined;
}
