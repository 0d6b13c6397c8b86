import type { Specification } from './is-linearizable.ts';
import { samePlain, type PlainData } from '../plain.ts';

/**
 * A register that clients `read`, `write` and `cas` (compare and set: write if it holds what they expect), as in
 * `{ op: 'cas', expected: 1, value: 2 }`. A `cas` answers whether it has written; it may also be called `swap`.
 */
export const register = (initial: PlainData = null): Specification => ({
  initial,
  apply: (state, request) => {
    const { op, value, expected } = request as { op?: PlainData; value?: PlainData; expected?: PlainData };
    if (op === 'write') return [value ?? null, null];
    if (op === 'cas' || op === 'swap')
      return samePlain(state, expected) ? [value ?? null, true] : [state, false];
    return [state, state];
  },
  isRead: (request) => (request as { op?: PlainData }).op === 'read',
});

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
