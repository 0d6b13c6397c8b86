import { isRecord } from 'lockstep/figures/timeline/checks.ts';
import type { NodeSnapshot } from 'lockstep/figures/timeline/snapshot.ts';

/** A short label for a node's vote in its current term. */
export const voteLabel = ({ state }: NodeSnapshot): string | undefined => {
  const vote = isRecord(state) ? state['votedFor'] : undefined;
  return typeof vote === 'string' && vote.length <= 6 ? `voted ${vote}` : undefined;
};
