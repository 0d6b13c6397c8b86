import type { ClusterState } from '../../../src/figures/cluster/cluster-knobs.ts';
import type { Situation } from '../../../src/figures/cluster/situations.tsx';
import type { Fault } from '../../../src/kit/sim/fault.ts';
import { nodeNames } from '../../../src/kit/sim/schedule.ts';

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
    words: 'The leader has just crashed. Who is the next, and when?',
    start: leaderCrashes,
  },
  {
    id: 'half',
    title: 'Cut in half',
    words: 'Four nodes, two on each side of a cut. Two are no majority of four: nobody may lead.',
    start: { nodes: 4, seed: 3, at: 0, faults: [{ kind: 'partition', side: ['n1', 'n2'], at: 0 }] },
  },
  {
    id: 'voting',
    title: 'Crashes while they vote',
    words:
      'Power fails while the first votes are given, on each node at another step of its work. What a node has said must hold when it is back.',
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
    title: 'All restart',
    words:
      'The whole rack loses power for 30 ms. All that is left is on the disks: the terms, and who has voted for whom.',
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
    words: 'For half a second everything arrives late: nodes stand before they hear of each other.',
    start: {
      nodes: 4,
      seed: 1,
      at: 100,
      faults: nodeNames(4).map((node): Fault => ({ kind: 'slow', node, by: 100, at: 0, for: 500 })),
    },
  },
  {
    id: 'return',
    title: 'The old leader comes back',
    words:
      'The leader is cut off, and the others elect another. When the cable is back in, the old one must give way.',
    start: { nodes: 5, seed: 30, at: 390, faults: [{ kind: 'partition', side: ['n1'], at: 400, for: 500 }] },
  },
];
