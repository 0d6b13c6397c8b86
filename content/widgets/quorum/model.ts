import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

const maxReplicas = 7;

export const knobs = {
  n: wholeKnob(3, 1, maxReplicas),
  /** The write and read quorum sizes. `clampQuorums` caps them at N. */
  w: wholeKnob(2, 1, maxReplicas),
  r: wholeKnob(1, 1, maxReplicas),
  /** Downtime of each replica, in percent. */
  down: numberKnob(1, [0, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20]),
};
export type State = StateOf<typeof knobs>;

/** Caps W and R at N. */
export const clampQuorums = (state: State): State => ({
  ...state,
  w: Math.min(state.w, state.n),
  r: Math.min(state.r, state.n),
});

/** All subsets of the replicas 0 to `n` − 1 that have `size` elements. */
export function subsets(n: number, size: number, from = 0): number[][] {
  if (size === 0) return [[]];
  return Array.from({ length: Math.max(0, n - from) }, (_, index) => from + index).flatMap((first) =>
    subsets(n, size - 1, first + 1).map((rest) => [first, ...rest]),
  );
}

/** One possible read quorum, and how many of its replicas have the write. The first W replicas have it. */
export interface ReadQuorum {
  responders: readonly number[];
  overlap: number;
}

/** All read quorums, starting with those that miss the write. */
export const readQuorums = ({ n, w, r }: Omit<State, 'down'>): ReadQuorum[] =>
  subsets(n, r)
    .map((responders) => ({ responders, overlap: responders.filter((replica) => replica < w).length }))
    .sort((a, b) => a.overlap - b.overlap);

/** The probability that at least `needed` of `n` replicas are up, assuming independent failures. */
export function quorumAvailability(n: number, needed: number, downtime: number): number {
  let sum = 0;
  for (let up = needed; up <= n; up += 1) sum += choose(n, up) * (1 - downtime) ** up * downtime ** (n - up);
  return sum;
}

const choose = (n: number, k: number): number =>
  Array.from({ length: k }, (_, index) => (n - index) / (index + 1)).reduce(
    (product, factor) => product * factor,
    1,
  );
