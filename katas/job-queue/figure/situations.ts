import type { ClusterState } from '../../../src/figures/cluster/cluster-knobs.ts';
import type { Situation } from '../../../src/figures/cluster/situations.tsx';

/** A worker pauses in the middle of a job for longer than its lease. */
export const pausedWorker: ClusterState = {
  nodes: 4,
  seed: 1,
  at: 300,
  faults: [{ kind: 'pause', node: 'n3', at: 260, for: 600 }],
};

/** Presets that each expose a known bug. The first is the default. */
export const situations: readonly Situation[] = [
  {
    id: 'asleep',
    title: 'A worker falls asleep',
    words:
      'n3 stands still with an invoice in its hands, for longer than its lease. What happens when it wakes up?',
    start: pausedWorker,
  },
  {
    id: 'dead',
    title: 'A worker dies',
    words: 'n3 is gone, and nobody is told. Its invoice must be printed all the same, and not too soon.',
    start: { nodes: 5, seed: 3, at: 250, faults: [{ kind: 'crash', node: 'n3', at: 260 }] },
  },
  {
    id: 'queue',
    title: 'The queue restarts',
    words: 'The queue loses its power for 60 ms. It must know what it has promised, and to whom.',
    start: { nodes: 5, seed: 2, at: 380, faults: [{ kind: 'crash', node: 'n1', at: 400, for: 60 }] },
  },
];
