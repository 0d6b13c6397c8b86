import { sum } from 'lockstep/figures/parts/sum.ts';
import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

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

interface ClickEvent {
  eventTime: number;
  arrivalTime: number;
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

export const events: readonly ClickEvent[] = clicks
  .map(([eventTime, delay]) => ({ eventTime, arrivalTime: eventTime + delay }))
  .sort((a, b) => a.arrivalTime - b.arrivalTime);

/** An event is counted on time, corrects a result that was already emitted, or is dropped. */
export type EventStatus = 'counted' | 'corrects' | 'dropped';

export interface TumblingWindow {
  from: number;
  statuses: readonly EventStatus[];
  /** When the watermark passed the end of the window; `undefined` while it is open. */
  closedAt: number | undefined;
}

export interface Simulation {
  processed: readonly (ClickEvent & { status: EventStatus })[];
  windows: readonly TumblingWindow[];
  /** Each advance of the watermark: its processing time and the new value. */
  watermark: readonly { advancedAt: number; value: number }[];
}

/** Processes the events that have arrived by `at`, in arrival order. */
export function simulate({ wait, late, at }: State): Simulation {
  const processed: (ClickEvent & { status: EventStatus })[] = [];
  const watermark = [{ advancedAt: 0, value: -wait }];
  for (const event of events.filter(({ arrivalTime }) => arrivalTime <= at)) {
    const value = watermark.at(-1)?.value ?? -wait;
    const end = (Math.floor(event.eventTime / windowS) + 1) * windowS;
    const status = value < end ? 'counted' : value < end + late ? 'corrects' : 'dropped';
    processed.push({ ...event, status });
    if (event.eventTime - wait > value)
      watermark.push({ advancedAt: event.arrivalTime, value: event.eventTime - wait });
  }
  const windows = Array.from({ length: endS / windowS }, (_, index): TumblingWindow => {
    const from = index * windowS;
    return {
      from,
      statuses: processed
        .filter(({ eventTime }) => eventTime >= from && eventTime < from + windowS)
        .map(({ status }) => status),
      closedAt: watermark.find(({ value }) => value >= from + windowS)?.advancedAt,
    };
  });
  return { processed, windows, watermark };
}

/** The mean delay from the end of a window to its result, over the closed windows. */
export function meanResultDelay(windows: readonly TumblingWindow[]): number | undefined {
  const delays = windows.flatMap(({ from, closedAt }) =>
    closedAt === undefined ? [] : [closedAt - from - windowS],
  );
  return delays.length > 0 ? sum(delays) / delays.length : undefined;
}
