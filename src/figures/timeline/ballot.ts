import type { PlainData } from '../../kit/sim/plain.ts';

const fieldOf = (value: PlainData | undefined, field: string): PlainData | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && Object.hasOwn(value, field)
    ? (value as Readonly<Record<string, PlainData | undefined>>)[field]
    : undefined;

/** The term in a node's state or in a message, if it is one. */
export const termOf = (value: PlainData | undefined): number | undefined => {
  const term = fieldOf(value, 'term');
  return typeof term === 'number' && Number.isSafeInteger(term) && term >= 0 ? term : undefined;
};

/** The role in a node's state, if it has one. */
export const roleOf = (state: PlainData | undefined): string | undefined => {
  const role = fieldOf(state, 'role');
  return typeof role === 'string' ? role : undefined;
};

/** How many colours terms take turns in: the number stands beside each. */
export const HUES = 6;

/** The class that colours a term, in turn; before the first term, and where there is none, nothing is coloured. */
export const hueOf = (term: number | undefined): string => (term ? `hue-${(term - 1) % HUES}` : 'hue-none');
