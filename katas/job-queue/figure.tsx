import { ClusterFigure, type ClusterStart } from '../../src/figures/cluster/cluster-figure.tsx';
import type { Faces } from '../../src/figures/cluster/picture.tsx';
import type { Source } from '../../src/figures/live/source.ts';
import type { NodeNow } from '../../src/figures/timeline/snapshot.ts';
import { findViolations } from './figure/check.ts';
import { pausedWorker, situations } from './figure/situations.ts';
import type { Input, Played } from './scene.ts';

export type Start = Partial<ClusterStart> & { id?: string };

export const caption =
  'n1 is your queue, n2 a printer behind your guard, and the others are workers. What no correct queue or guard does is marked and told, and the play stops there.';

/** The invoice that a worker has in its hands. */
const invoiceLabel = ({ state }: NodeNow): string | undefined => {
  const id = (state as { id?: unknown } | undefined)?.id;
  return typeof id === 'number' ? `invoice ${id}` : undefined;
};

const faces: Faces = { types: ['take', 'task', 'print', 'printed', 'finish'], note: invoiceLabel };

/** A queue, a printer and some workers, and what becomes of the invoices when machines stand still or die. */
export function Figure({ source, id = 'jobs', ...start }: Start & { source: Source<Input, Played> }) {
  return (
    <ClusterFigure
      id={id}
      source={source}
      start={{ ...pausedWorker, chosen: ['n3'], ...start }}
      faces={faces}
      situations={situations}
      judge={findViolations}
    />
  );
}
