import { exact, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { ceilingOf, speedup, summitOf, type State } from './model.ts';

/** Gives the speedup to three digits. With two, 256 processors would appear to do the work of 260. */
export function sentence(state: State): string {
  const { processors, serial } = state;
  const [now, summit] = [speedup(processors, state), summitOf(state)];
  const best = Math.round(summit);
  const work = `${processors === 1 ? '1 processor does' : `${processors} processors do`} the work of ${rounded(now, 3)}, so ${percent(now / processors)} of ${processors === 1 ? 'its' : 'their'} power is put to use.`;
  if (best < processors) {
    const most = rounded(speedup(best, state), 3);
    return `${work} The best number is ${exact(best)}, which ${best === 1 ? 'does' : 'do'} the work of ${most}; every further one makes the whole slower.`;
  }
  if (state.crosstalk > 0) return `${work} More than ${exact(best)} would make the whole slower again.`;
  return serial === 0
    ? work
    : `${work} However many there are, they never do the work of more than ${rounded(ceilingOf(state), 3)}.`;
}
