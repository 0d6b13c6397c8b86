import type { Specification } from './is-linearizable.ts';
import { samePlain, type PlainData } from '../plain.ts';

/**
 * The specification of a register, for `linearizability`. `{ op: 'read' }` returns the value,
 * `{ op: 'write', value }` returns `null`, and `{ op: 'cas', expected, value }` (compare-and-set, also called
 * `swap`) returns whether it wrote.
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
 * The specification of a FIFO queue, for `linearizability`. `{ op: 'put', value }` returns `null`.
 * `{ op: 'take' }` removes and returns the oldest value, or `null` if the queue is empty.
 */
export const queue = (initial: readonly PlainData[] = []): Specification => ({
  initial,
  apply: (state, request) => {
    const items = state as readonly PlainData[];
    const { op, value } = request as { op?: PlainData; value?: PlainData };
    return op === 'put' ? [[...items, value ?? null], null] : [items.slice(1), items[0] ?? null];
  },
});
