import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob } from 'lockstep/figures/parts/knobs.ts';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';

export const knobs = {
  /** Percentage of queries without a partition key, which go to every node. */
  keyless: numberKnob(1, [0, 0.01, 0.03, 0.1, 0.3, 1, 3, 10]),
  machines: numberKnob(100, [10, 20, 50, 100, 200, 300, 500, 700, 1_000]),
};
type State = StateOf<typeof knobs>;

/** Queries per second. */
const nodeCapacity = 5_000;

/** The mean number of nodes that a query goes to. */
const meanFanOut = ({ keyless, machines }: State): number => 1 + (keyless / 100) * (machines - 1);

/** Total throughput, in queries per second. */
export const capacity = (state: State): number => (state.machines * nodeCapacity) / meanFanOut(state);

/** The share of all work that is caused by queries without a partition key. */
export const keylessWorkShare = (state: State): number =>
  ((state.keyless / 100) * state.machines) / meanFanOut(state);

export function summarise(state: State): string {
  const done = `${rounded(state.machines)} nodes handle ${rounded(capacity(state), 3)} queries per second.`;
  if (state.keyless === 0) return `${done} Twice as many nodes would double the throughput.`;
  const limit = rounded((100 * nodeCapacity) / state.keyless, 3);
  return `${done} Queries without the key cause ${percent(keylessWorkShare(state))} of the work. As you add nodes, throughput approaches ${limit}.`;
}
