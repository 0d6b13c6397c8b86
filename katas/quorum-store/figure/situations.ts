import type { ClusterState } from '../../../src/figures/cluster/cluster-knobs.ts';
import type { Situation } from '../../../src/figures/cluster/situations.tsx';
import type { Fault } from '../../../src/kit/sim/fault.ts';
import { nodeNames } from '../../../src/kit/sim/schedule.ts';

const startAt = (at: number, ...faults: Fault[]): ClusterState => ({ nodes: 4, seed: 1, at, faults });

/** n2 has missed two concurrent writes, and n4 holds them as hints. */
export const ownerPartitioned = startAt(450, { kind: 'partition', side: ['n2'], at: 280, for: 210 });

/** The first is the default. */
export const situations: readonly Situation[] = [
  {
    id: 'absent',
    title: 'An owner is away',
    words:
      'Ada and Bob have both read “pen”. She writes “book” and he writes “lamp”, while n2 is cut off. Who tells n2, and which of the two values?',
    start: ownerPartitioned,
  },
  {
    id: 'failed',
    title: 'A write fails',
    words:
      'Bob writes “lamp” through n3, which is cut off and finds no quorum. Is the value gone? Watch the copies after Ada’s next read.',
    start: startAt(290, { kind: 'partition', side: ['n3'], at: 280, for: 210 }),
  },
  {
    id: 'delete',
    title: 'The hint is lost',
    words:
      'n2 misses a delete, and the substitute is down. Nobody reads before the nodes compare their trees at 1,200 ms. Does the value come back?',
    start: startAt(
      990,
      { kind: 'partition', side: ['n2'], at: 980, for: 170 },
      { kind: 'crash', node: 'n4', at: 980, for: 600 },
    ),
  },
  {
    id: 'power',
    title: 'All restart',
    words:
      'Both writes are confirmed, and the whole rack loses power for 30 ms. What does Ada read afterwards?',
    start: startAt(490, ...nodeNames(4).map((node): Fault => ({ kind: 'crash', node, at: 500, for: 30 }))),
  },
];
