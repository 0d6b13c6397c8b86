import type { PlainData } from 'lockstep/kit';

/** Reads a field of an untrusted value from the learner's code. */
export const fieldOf = (data: unknown, name: string): PlainData | undefined =>
  typeof data === 'object' && data !== null
    ? (data as Record<string, PlainData | undefined>)[name]
    : undefined;

/** The sorted strings in a field that should be an array of strings. */
export function stringsOf(data: unknown, name: string): string[] {
  const list: unknown = fieldOf(data, name);
  return Array.isArray(list) ? list.filter((item: unknown) => typeof item === 'string').sort() : [];
}

export const isOk = (response: unknown): boolean => fieldOf(response, 'ok') === true;

export const formatValues = (values: readonly string[]): string => values.join(' and ') || 'nothing';
