import type { ClusterState } from 'lockstep/figures/cluster/cluster-knobs.ts';
import type { Situation } from 'lockstep/figures/cluster/situations.tsx';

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
    title: 'A worker pauses',
    words: 'n3 pauses in the middle of a job, for longer than its lease. What happens when it resumes?',
    start: pausedWorker,
  },
  {
    id: 'dead',
    title: 'A worker crashes',
    words: 'n3 crashes silently. Another worker must print its invoice, but only after the lease expires.',
    start: { nodes: 5, seed: 3, at: 250, faults: [{ kind: 'crash', node: 'n3', at: 260 }] },
  },
  {
    id: 'queue',
    title: 'The queue restarts',
    words: 'The queue is down for 60 ms. It must remember its jobs, leases and tokens.',
    start: { nodes: 5, seed: 2, at: 380, faults: [{ kind: 'crash', node: 'n1', at: 400, for: 60 }] },
  },
];
