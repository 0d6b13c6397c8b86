import { ClusterFigure, type ClusterStart } from 'lockstep/figures/cluster/cluster-figure.tsx';
import type { ClusterAppearance } from 'lockstep/figures/cluster/picture.tsx';
import type { Source } from 'lockstep/figures/live/source.ts';
import { Replicas } from './figure/replicas.tsx';
import { findViolations } from './figure/invariants.ts';
import { ownerPartitioned, situations } from './figure/situations.ts';
import type { Input, Played } from './scene.ts';

export type Start = Partial<ClusterStart> & { id?: string };

export const caption =
  'Ada and Bob read and write one key, whose replicas are n1, n2 and n3; R and W are 2. Values shown side by side are siblings. If a response is one that no correct store could give, the figure explains it and stops.';

const faces: ClusterAppearance = {
  types: ['write', 'read', 'answer', 'compare', 'any other'],
  below: (nodes) => <Replicas nodes={nodes} />,
};

/** A leaderless store: which node holds which values and hints, and how replicas catch up after faults. */
export function Figure({ source, id = 'store', ...start }: Start & { source: Source<Input, Played> }) {
  return (
    <ClusterFigure
      id={id}
      source={source}
      start={{ ...ownerPartitioned, ...start }}
      faces={faces}
      situations={situations}
      judge={findViolations}
    />
  );
}
