import { separates } from '../../kit/sim/engine/apply-faults.ts';
import type { Fault } from '../../kit/sim/fault.ts';
import { isInForce } from './input.ts';

/** The network link between two nodes. Each direction can be cut separately. */
export interface Link {
  readonly a: string;
  readonly b: string;
  /** Whether messages from `a` to `b` are dropped. `cutBa` is the reverse direction. */
  readonly cutAb: boolean;
  readonly cutBa: boolean;
}

/** The link between each pair of nodes at `time` (ms). */
export const linksAt = (nodes: readonly string[], faults: readonly Fault[], time: number): Link[] => {
  const inForce = faults.filter((fault) => isInForce(fault, time));
  const isCut = (from: string, to: string) => inForce.some((fault) => separates(fault, from, to));
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).map((b) => ({ a, b, cutAb: isCut(a, b), cutBa: isCut(b, a) })),
  );
};
