import { ClusterFigure, type ClusterStart } from 'lockstep/figures/cluster/cluster-figure.tsx';
import type { ClusterAppearance } from 'lockstep/figures/cluster/picture.tsx';
import type { Source } from 'lockstep/figures/live/source.ts';
import { voteLabel } from './figure/vote-label.ts';
import { findViolations } from './figure/invariants.ts';
import { leaderCrashes, situations } from './figure/situations.ts';
import type { Input, Played } from './scene.ts';

export type Start = Partial<ClusterStart> & { id?: string };

export const caption =
  'The ring around a node is its election timer: the first node whose timer runs out starts an election. If a node violates a rule of Raft, playback stops and the violation is explained.';

const faces: ClusterAppearance = {
  types: ['request-vote', 'vote', 'append', 'append-reply'],
  note: voteLabel,
};

/** A Raft cluster: its leader, terms and votes, and how faults affect them. */
export function Figure({ source, id = 'raft', ...start }: Start & { source: Source<Input, Played> }) {
  return (
    <ClusterFigure
      id={id}
      source={source}
      start={{ ...leaderCrashes, chosen: ['n1'], ...start }}
      faces={faces}
      situations={situations}
      judge={findViolations}
    />
  );
}
