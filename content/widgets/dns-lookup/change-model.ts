import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob } from 'lockstep/figures/parts/knobs.ts';
import { seededRandom } from 'lockstep/figures/parts/random.ts';

const day = 86_400;
const minuteSteps = [
  0, 0.5, 1, 2, 3, 5, 10, 15, 20, 30, 40, 50, 60, 75, 90, 120, 180, 240, 360, 480, 720, 1080, 1440,
];

export const knobs = {
  ttlS: numberKnob(3600, [60, 120, 300, 600, 1800, 3600, 7200, 14_400, 43_200, day]),
  /** The lowered TTL, and how long before the address change it is lowered; 0 minutes means not at all. */
  lowS: numberKnob(60, [10, 20, 30, 60, 120, 300, 600]),
  aheadMin: numberKnob(
    0,
    minuteSteps.filter((value) => value === 0 || value >= 5),
  ),
  /** Percentage of resolvers that ignore the TTL and cache every response for a day. */
  stubborn: numberKnob(3, [0, 1, 2, 3, 5, 10, 20]),
  /** The time shown, in minutes after the change. */
  afterMin: numberKnob(30, minuteSteps),
};
export type State = StateOf<typeof knobs>;

/** Every resolver is assumed to be busy, so it fetches the record again as soon as it expires. */
export const resolvers = 100;

/** The TTL in effect just before the address changes, in seconds. */
export const effectiveTtl = ({ ttlS, lowS, aheadMin }: State): number =>
  aheadMin === 0 ? ttlS : Math.min(ttlS, lowS);

/**
 * Seconds after the change until a cached record expires. It had `leftS` remaining when the TTL was lowered,
 * `aheadS` before the change. If it expired in between, it was refetched every `lowS` seconds.
 */
export function secondsUntilExpiry(leftS: number, aheadS: number, lowS: number): number {
  const sinceExpiry = aheadS - leftS;
  return sinceExpiry < 0 ? -sinceExpiry : lowS - (sinceExpiry % lowS);
}

/** For each resolver, the seconds after the change until the old address expires. */
export function expiryTimes(state: State): number[] {
  const { ttlS, aheadMin, stubborn } = state;
  const ignoringTtl = Math.round((stubborn / 100) * resolvers);
  return ages.map((age) =>
    age < ignoringTtl
      ? (age / ignoringTtl) * Math.max(day, ttlS)
      : secondsUntilExpiry(
          ((age - ignoringTtl) / (resolvers - ignoringTtl)) * ttlS,
          aheadMin * 60,
          effectiveTtl(state),
        ),
  );
}

/** The number of resolvers that still have the old address `afterS` seconds after the change. */
export const countStale = (expiries: readonly number[], afterS: number): number =>
  expiries.filter((end) => end > afterS).length;

/** The number of TTL-respecting resolvers whose record was cached before the TTL was lowered. */
export function countLongTtl({ ttlS, aheadMin, stubborn }: State, afterS: number): number {
  const left = 1 - Math.max(0, afterS + aheadMin * 60) / ttlS;
  return resolvers * (1 - stubborn / 100) * Math.max(0, left);
}

/**
 * One value near the middle of each unit interval from 0 to 100, shuffled so that neighbouring resolvers have
 * unrelated cache ages.
 */
const ages = ((): number[] => {
  const random = seededRandom(7);
  const steps = Array.from({ length: resolvers }, (_, step) => ({
    age: step + 0.25 + random() / 2,
    sortKey: random(),
  }));
  return steps.sort((a, b) => a.sortKey - b.sortKey).map(({ age }) => age);
})();
