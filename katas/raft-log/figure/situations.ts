import type { ClusterState } from 'lockstep/figures/cluster/cluster-knobs.ts';
import type { Situation } from 'lockstep/figures/cluster/situations.tsx';
import { nodeNames, type Fault } from 'lockstep/kit';

/** The first leader and one follower are partitioned from the rest, and neither knows it. */
export const leaderPartitioned: ClusterState = {
  nodes: 5,
  seed: 30,
  at: 620,
  faults: [{ kind: 'partition', side: ['n1', 'n2'], at: 450, for: 700 }],
};

/** Runs that expose known bugs. The first is the default. */
export const situations: readonly Situation[] = [
  {
    id: 'cut',
    title: 'The leader is partitioned',
    words:
      'The leader and one follower are partitioned from the others, and the client keeps writing. What happens to the entries on those two nodes?',
    start: leaderPartitioned,
  },
  {
    id: 'crash',
    title: 'The leader crashes',
    words: 'The leader acknowledges a write and then crashes. Does the next leader have the entry?',
    start: { nodes: 3, seed: 30, at: 590, faults: [{ kind: 'crash', node: 'n1', at: 600, for: 500 }] },
  },
  {
    id: 'power',
    title: 'All nodes restart',
    words: 'The whole rack loses power for 30 ms. Acknowledged writes survive only if they are on disk.',
    start: {
      nodes: 3,
      seed: 30,
      at: 690,
      faults: nodeNames(3).map((node): Fault => ({ kind: 'crash', node, at: 700, for: 30 })),
    },
  },
  {
    id: 'away',
    title: 'A follower falls far behind',
    words:
      'A follower misses more than 20 entries, which the others have meanwhile replaced with a snapshot.',
    start: {
      nodes: 3,
      seed: 30,
      at: 1_500,
      faults: [{ kind: 'partition', side: ['n3'], at: 300, for: 1_300 }],
    },
  },
];
