import type { Activity } from '../../model/findings.ts';

/** The code of each activity. A place is an activity at a component. */
export const activities = {
  service: 0,
  core: 1,
  slot: 2,
  pool: 3,
  lock: 4,
  network: 5,
  replication: 6,
  'no-response': 7,
  backoff: 8,
  coalesced: 9,
  handler: 10,
  timer: 11,
  call: 12,
} as const satisfies Record<Activity, number>;

const perComponent = 16;
const activityNames = Object.keys(activities) as Activity[];
export const encodePlace = (componentIndex: number, activity: number): number =>
  componentIndex * perComponent + activity;
export const decodePlace = (place: number): { componentIndex: number; activity: Activity } => ({
  componentIndex: Math.floor(place / perComponent),
  activity: activityNames[place % perComponent] ?? 'service',
});

/** The place of a request that waits for its calls, whose own traces account for that time. */
export const downstream = -1;

/** The time that one call has spent in each place, including its earlier attempts and its completed calls. */
export class CallTrace {
  readonly places: number[] = [];
  readonly ms: number[] = [];
  place = downstream;
  since = 0;
  /** The attempts that were repeated, those that timed out, and the timeout of the last of these. */
  retries = 0;
  timeouts = 0;
  timeoutMs: number | undefined;
  /** If set, a place is listed again for each visit, so that the trace is a timeline. */
  readonly isTimeline: boolean;

  constructor(now: number, isTimeline = false) {
    this.isTimeline = isTimeline;
    this.since = now;
  }

  enter(place: number, now: number): void {
    if (this.place !== downstream) this.add(this.place, now - this.since);
    this.place = place;
    this.since = now;
  }

  add(place: number, ms: number): void {
    if (ms === 0) return;
    const index = this.isTimeline ? -1 : this.places.indexOf(place);
    if (index >= 0) (this.ms[index] as number) += ms;
    else {
      this.places.push(place);
      this.ms.push(ms);
    }
  }

  noteTimeout(ms: number): void {
    this.timeouts += 1;
    this.timeoutMs = ms;
  }

  absorb({ places, ms, retries, timeouts, timeoutMs }: CallTrace): void {
    this.retries += retries;
    this.timeouts += timeouts;
    this.timeoutMs ??= timeoutMs;
    places.forEach((place, index) => this.add(place, ms[index] as number));
  }
}
