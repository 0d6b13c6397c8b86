import type { ClientRequest, Operation } from 'lockstep/kit';
import { fieldOf, isOk, textsOf } from './seen.ts';

export const KEY = 'cart';
export const OWNERS = ['n1', 'n2', 'n3'];

export const roleOf = (node: string): string =>
  OWNERS.includes(node) ? 'owner' : node === 'n4' ? 'substitute' : 'other';

/** Each client always uses the same coordinator. */
export const CLIENTS: Readonly<Record<string, string>> = { n1: 'Ada', n3: 'Bob' };

interface Visit {
  readonly at: number;
  readonly node: string;
  readonly op: 'get' | 'put' | 'delete';
  readonly value?: string;
}

const round: readonly Visit[] = [
  { at: 60, node: 'n1', op: 'put', value: 'pen' },
  { at: 160, node: 'n1', op: 'get' },
  { at: 170, node: 'n3', op: 'get' },
  { at: 300, node: 'n1', op: 'put', value: 'book' },
  { at: 305, node: 'n3', op: 'put', value: 'lamp' },
  { at: 600, node: 'n1', op: 'get' },
  { at: 760, node: 'n1', op: 'put', value: 'mug' },
  { at: 860, node: 'n3', op: 'get' },
  { at: 1_000, node: 'n3', op: 'delete' },
  { at: 1_500, node: 'n1', op: 'get' },
];

/** The round repeats every two seconds, with unique values. */
export const visits: readonly Visit[] = Array.from({ length: 10 }, (_, i) =>
  round.map((visit) => ({
    ...visit,
    at: visit.at + 2_000 * i,
    ...(visit.value && i > 0 && { value: `${visit.value} ${i + 1}` }),
  })),
).flat();

/**
 * A write carries the context of its client's last read. `saw` lists that read's values, for the reader and
 * the invariant checks.
 */
export function requestOf({ at, node, ...asked }: Visit, before: readonly Operation[]): ClientRequest {
  const read = before.findLast(
    (one) => one.node === node && fieldOf(one.request, 'op') === 'get' && isOk(one.result),
  );
  const basis = read && { saw: textsOf(read.result, 'values'), context: fieldOf(read.result, 'context') };
  return { at, node, request: { ...asked, key: KEY, ...(asked.op !== 'get' && basis) } };
}
