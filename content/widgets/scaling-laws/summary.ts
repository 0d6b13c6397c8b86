import { exact, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { amdahlLimit, speedup, optimalProcessors, type State } from './model.ts';

/** Gives the speedup to three digits. With two, 256 processors would appear to do the work of 260. */
export function summarise(state: State): string {
  const { processors, serial } = state;
  const current = speedup(processors, state);
  const optimum = optimalProcessors(state);
  const best = Math.round(optimum);
  const work = `${processors === 1 ? '1 processor does' : `${processors} processors do`} the work of ${rounded(current, 3)}, so the efficiency is ${percent(current / processors)}.`;
  if (best < processors) {
    const peakSpeedup = rounded(speedup(best, state), 3);
    return `${work} The best number is ${exact(best)}, which ${best === 1 ? 'does' : 'do'} the work of ${peakSpeedup}; adding more reduces throughput.`;
  }
  if (state.crosstalk > 0) return `${work} More than ${exact(best)} would reduce throughput.`;
  return serial === 0
    ? work
    : `${work} However many you add, the speedup never exceeds ${rounded(amdahlLimit(state), 3)}.`;
}
