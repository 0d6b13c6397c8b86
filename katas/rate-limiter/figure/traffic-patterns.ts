import { seededRandom } from 'lockstep/figures/parts/random.ts';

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
    title: 'Two bursts around a window boundary',
    times: [...every(40, 760, 960), ...every(40, 1_000, 1_200), ...every(40, 2_300, 2_500)],
  },
  { id: 'flood', title: 'One every 50 ms', times: every(50) },
  { id: 'pace', title: 'One every 200 ms', times: every(200) },
  {
    id: 'chance',
    title: 'Random, 12 per second',
    times: Array.from({ length: 36 }, () => Math.floor(random() * DURATION_MS)).sort((a, b) => a - b),
  },
];
