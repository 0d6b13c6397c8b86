import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, decades, wholeKnob } from '../../../src/figures/parts/knobs.ts';
import { rungs, type Rung } from './numbers.ts';

export const knobs = {
  show: choiceKnob('all', ['all', 'processor', 'disk', 'network']),
  /** Real time, or a human scale on which a nanosecond takes two seconds. */
  as: choiceKnob('time', ['time', 'human']),
  /** The number of sequential repetitions. */
  times: { ...wholeKnob(1, 1, 1000), steps: decades(1, 1000) },
};
export type State = StateOf<typeof knobs>;

/** The real duration that corresponds to one second on the human scale. */
const oneSecond = 0.5e-9;

/** The operations that match the filter, fastest first, with their latencies scaled for display. */
export function ladder({ show, as, times }: State): Rung[] {
  const factor = (as === 'human' ? 1 / oneSecond : 1) * times;
  const shown = rungs.filter(({ kinds }) => show === 'all' || kinds.includes(show));
  return shown.map((rung) => ({
    ...rung,
    ...(rung.then !== undefined && { then: rung.then * factor }),
    now: [rung.now[0] * factor, rung.now[1] * factor] as const,
  }));
}

export const middle = ([least, most]: Rung['now']): number => Math.sqrt(least * most);

/**
 * The speedup since 2012, using the geometric mean of the range; `undefined` if there is no figure for 2012.
 */
export const faster = ({ then, now }: Rung): number | undefined => then && then / middle(now);
