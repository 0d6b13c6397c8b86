import { seededRandom } from '../../../src/figures/parts/random.ts';

/** The time span of the chart, in ms. */
export const DURATION_MS = 3_000;

interface TrafficPattern {
  id: string;
  title: string;
  times: readonly number[];
}

const every = (ms: number, from = 0, until = DURATION_MS): number[] =>
  Array.from({ length: Math.ceil((until - from) / ms) }, (_, index) => from + index * ms);

const random = seededRandom(4);

/** The traffic patterns that the reader can choose from. */
export const trafficPatterns: readonly TrafficPattern[] = [
  {
    id: 'turn',
    title: 'Two handfuls, around a full second',
    times: [...every(40, 760, 960), ...every(40, 1_000, 1_200), ...every(40, 2_300, 2_500)],
  },
  { id: 'flood', title: 'One each 50 ms', times: every(50) },
  { id: 'pace', title: 'One each 200 ms', times: every(200) },
  {
    id: 'chance',
    title: 'By chance, 12 a second',
    times: Array.from({ length: 36 }, () => Math.floor(random() * DURATION_MS)).sort((a, b) => a - b),
  },
];
