import type { Step } from './trace.ts';

/** Where a cache first is not what an LRU cache would be. */
export interface CacheFault {
  /** The request after which it shows, counted from 1. */
  number: number;
  text: string;
}

/** What a list becomes by the use of `key`: that goes to the front, and what has no room falls off at the end. */
const touch = (cached: readonly string[], key: string, capacity: number): string[] =>
  [key, ...cached.filter((other) => other !== key)].slice(0, capacity);

/** The keys that an LRU cache holds after `steps`, the most recent first, whatever the cache that took them holds. */
export const expectedKeys = (steps: readonly Step[], capacity: number): string[] =>
  steps.reduce<string[]>((cached, { key }) => touch(cached, key, capacity), []);

/** The first request that went otherwise than it must, and what is wrong about it. */
export function firstFault(steps: readonly Step[], capacity: number): CacheFault | undefined {
  let cached: string[] = [];
  for (const [index, step] of steps.entries()) {
    cached = touch(cached, step.key, capacity);
    const text = checkResult(step) ?? checkOrder(step, cached, capacity);
    if (text) return { number: index + 1, text: `After request ${index + 1}, ${text}.` };
  }
  return undefined;
}

function checkResult({ key, hit, isStale, before }: Step): string | undefined {
  if (hit && !before.includes(key)) return `${key} was found, although it was not in the list`;
  if (!hit && before.includes(key)) return `${key} was not found, although it was in the list`;
  return isStale ? `the value of ${key} is not the one that was set last` : undefined;
}

function checkOrder({ key, isSet, before, after }: Step, expected: string[], capacity: number) {
  if (after.join(' ') === expected.join(' ')) return undefined;
  if (after.length === 0) return `the list is empty: keys() should name ${key}`;
  if (after.length > capacity) return `there are ${after.length} entries, with room for ${capacity}`;
  if (after[0] !== key) return `${key} should be first: it was just ${isSet ? 'set' : 'asked for'}`;
  const missing = expected.find((other) => !after.includes(other));
  if (missing === undefined) return `the order should be ${expected.join(', ')}`;
  return `${missing} should still be there: ${reasonToStay(key, before, expected)}`;
}

function reasonToStay(key: string, before: string[], expected: string[]): string {
  if (before.includes(key)) return `${key} had its place already, and needed no other`;
  const victim = before.find((other) => !expected.includes(other));
  return victim === undefined ? 'there was room left' : `${victim} was the last, and had to go`;
}
