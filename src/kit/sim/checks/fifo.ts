import type { Specification } from './is-linearizable.ts';
import type { PlainData } from '../plain.ts';

/**
 * A queue, first in, first out: `{ op: 'put', value }` answers `null`, and `{ op: 'take' }` the value that was put first of
 * those that are left, or `null` if none is.
 */
export const queue = (initial: readonly PlainData[] = []): Specification => ({
  initial,
  apply: (state, request) => {
    const items = state as readonly PlainData[];
    const { op, value } = request as { op?: PlainData; value?: PlainData };
    return op === 'put' ? [[...items, value ?? null], null] : [items.slice(1), items[0] ?? null];
  },
});
