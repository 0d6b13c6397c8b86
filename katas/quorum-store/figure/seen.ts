import type { PlainData } from 'lockstep/kit';

/** A field of what a learner's code has made, which may be anything. */
export const fieldOf = (data: unknown, name: string): PlainData | undefined =>
  typeof data === 'object' && data !== null
    ? (data as Record<string, PlainData | undefined>)[name]
    : undefined;

/** The texts in a field that should be a list of them. */
export function textsOf(data: unknown, name: string): string[] {
  const list: unknown = fieldOf(data, name);
  return Array.isArray(list) ? list.filter((item: unknown) => typeof item === 'string').sort() : [];
}

export const isOk = (answer: unknown): boolean => fieldOf(answer, 'ok') === true;

export const inWords = (values: readonly string[]): string => values.join(' and ') || 'nothing';
