import type { ClusterState } from 'lockstep/figures/cluster/cluster-knobs.ts';
import type { Situation } from 'lockstep/figures/cluster/situations.tsx';
import { nodeNames, type Fault } from 'lockstep/kit';

const five = nodeNames(5);

/** The leader of the first term crashes and never restarts. */
export const leaderCrashes: ClusterState = {
  nodes: 5,
  seed: 30,
  at: 401,
  faults: [{ kind: 'crash', node: 'n1', at: 400 }],
};

/** Runs that expose known bugs. The first is the default. */
export const situations: readonly Situation[] = [
  {
    id: 'crash',
    title: 'The leader crashes',
    words: 'The leader has just crashed. Which node replaces it, and when?',
    start: leaderCrashes,
  },
  {
    id: 'half',
    title: 'An even split',
    words:
      'Four nodes, two on each side of a network partition. Two of four is not a majority, so no leader may be elected.',
    start: { nodes: 4, seed: 3, at: 0, faults: [{ kind: 'partition', side: ['n1', 'n2'], at: 0 }] },
  },
  {
    id: 'voting',
    title: 'Crashes during an election',
    words:
      'Each node loses power at a different step of the first election. A vote that a node has sent must survive its restart.',
    start: {
      nodes: 5,
      seed: 7,
      at: 100,
      faults: five.map((node, i): Fault => {
        const midway = { after: i + 1, within: 900 };
        return { kind: 'crash', node, at: 100, for: 20, midway };
      }),
    },
  },
  {
    id: 'power',
    title: 'All nodes restart',
    words:
      'The whole rack loses power for 30 ms. Only the state on disk survives: each node’s term and vote.',
    start: {
      nodes: 5,
      seed: 10,
      at: 390,
      faults: five.map((node): Fault => ({ kind: 'crash', node, at: 400, for: 30 })),
    },
  },
  {
    id: 'candidates',
    title: 'Two candidates',
    words:
      'For half a second all messages are delayed, so nodes start elections before they hear from each other.',
    start: {
      nodes: 4,
      seed: 1,
      at: 100,
      faults: nodeNames(4).map((node): Fault => ({ kind: 'slow', node, by: 100, at: 0, for: 500 })),
    },
  },
  {
    id: 'return',
    title: 'The old leader returns',
    words:
      'The leader is partitioned, and the others elect a new one. When the partition heals, the old leader must step down.',
    start: { nodes: 5, seed: 30, at: 390, faults: [{ kind: 'partition', side: ['n1'], at: 400, for: 500 }] },
  },
];
