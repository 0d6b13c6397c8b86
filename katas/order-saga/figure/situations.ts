import type { ClusterState } from '../../../src/figures/cluster/cluster-knobs.ts';
import type { Situation } from '../../../src/figures/cluster/situations.tsx';
import type { Fault } from '../../../src/kit/sim/fault.ts';
import type { Input } from '../scene.ts';

const startAt = (at: number, ...faults: Fault[]): ClusterState => ({ nodes: 4, seed: 1, at, faults });

/** Runs that expose known bugs. The first of each protocol is the default. */
export const situations: Record<Input['by'], readonly [Situation, ...Situation[]]> = {
  commit: [
    {
      id: 'in-doubt',
      title: 'The shop dies undecided',
      words:
        'All have voted yes, and the shop is down for 800 ms. The services can only hold their units and ask.',
      start: startAt(245, { kind: 'crash', node: 'n1', at: 40, for: 800 }),
    },
    {
      id: 'half-told',
      title: 'The shop dies while telling',
      words:
        'The shop crashes three writes or messages into its decision, and the van hears nothing. What does the shop say when it is back?',
      start: startAt(
        45,
        { kind: 'crash', node: 'n1', at: 30, for: 300, midway: { after: 3, within: 80 } },
        { kind: 'cut', from: ['n1'], to: ['n4'], at: 41, for: 200 },
      ),
    },
    {
      id: 'promise',
      title: 'A service restarts',
      words:
        'The money service crashes after its yes and misses the decision. It must come back with its unit held.',
      start: startAt(45, { kind: 'crash', node: 'n3', at: 42, for: 200 }),
    },
    {
      id: 'full',
      title: 'The van is full',
      words:
        'The fourth order finds no room in the van. Stock and money are held for a moment, and never taken.',
      start: startAt(1_805),
    },
  ],
  saga: [
    {
      id: 'unheard',
      title: 'A result is lost',
      words:
        'The van takes a unit, and its answers are lost for 700 ms. All can see a sale that the shop is going to undo.',
      start: startAt(485, { kind: 'cut', from: ['n4'], to: ['n1'], at: 10, for: 700 }),
    },
    {
      id: 'overtaken',
      title: 'An undo overtakes its step',
      words:
        'The steps wait in a queue at the van for 800 ms, and an undo gets there first. They must take nothing.',
      start: startAt(560, { kind: 'slow', node: 'n4', by: 800, at: 10, for: 600 }),
    },
    {
      id: 'resumed',
      title: 'The shop dies half-way',
      words: 'The shop crashes after its first step. No service will ask: it has to go on by itself.',
      start: startAt(25, { kind: 'crash', node: 'n1', at: 35, for: 300 }),
    },
    {
      id: 'full',
      title: 'The van is full',
      words:
        'The fourth order finds no room in the van. Stock and money are taken by then, and are given back in reverse order.',
      start: startAt(1_805),
    },
  ],
};
