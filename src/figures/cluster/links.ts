import { separates } from '../../kit/sim/engine/apply-faults.ts';
import type { Fault } from '../../kit/sim/fault.ts';
import { isInForce } from './input.ts';

/** What passes between two nodes: both ways, one way only (`from` cannot reach `to`), or nothing. */
export interface Link {
  readonly a: string;
  readonly b: string;
  /** Whether what `a` sends `b` is lost, and what `b` sends `a`. */
  readonly cutAb: boolean;
  readonly cutBa: boolean;
}

/** Every two nodes, and what passes between them at a time in ms. */
export const linksAt = (nodes: readonly string[], faults: readonly Fault[], time: number): Link[] => {
  const inForce = faults.filter((fault) => isInForce(fault, time));
  const isCut = (from: string, to: string) => inForce.some((fault) => separates(fault, from, to));
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).map((b) => ({ a, b, cutAb: isCut(a, b), cutBa: isCut(b, a) })),
  );
};
