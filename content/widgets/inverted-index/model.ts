import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';

/** The titles of a shop’s help pages, numbered from 1. */
export const documents: readonly string[] = [
  'Your order is delayed',
  'How to cancel an order',
  'Cancelled orders and refunds',
  'When will my refund arrive?',
  'Track your order',
  'Pay by card or invoice',
  'Card declined: what to do',
  'Refunds to a card take five days',
];

/** One to three words, separated by plus signs in a link. */
const queryKnob: Knob<string> = {
  start: 'order refund',
  holds: (value): value is string =>
    typeof value === 'string' && value.length <= 30 && /^[a-z]+( [a-z]+){0,2}$/.test(value),
  read: (text) => [text.replaceAll('+', ' ')].find(queryKnob.holds),
  tell: (value) => value.replaceAll(' ', '+'),
};

export const knobs = {
  query: queryKnob,
  match: choiceKnob('all', ['all', 'any']),
  /** Whether words are stemmed before they are compared. */
  forms: choiceKnob('exact', ['exact', 'stems']),
};
export type State = StateOf<typeof knobs>;

/**
 * Splits a text into lower-case terms, optionally stemmed. The stemmer is crude but sufficient for these
 * titles.
 */
export function tokenise(text: string, forms: State['forms']): string[] {
  const words = text.toLowerCase().match(/[a-z]+/g) ?? [];
  return forms === 'exact' ? words : words.map((word) => word.replace(/(?<=...)(led|ed|s)$/, ''));
}

/** Maps each term to its posting list: the IDs of the documents that contain it, in ascending order. */
export function buildIndex(forms: State['forms']): Map<string, number[]> {
  const index = new Map<string, number[]>();
  documents.forEach((text, position) => {
    for (const term of new Set(tokenise(text, forms)))
      index.set(term, [...(index.get(term) ?? []), position + 1]);
  });
  return index;
}

/** Intersects two sorted lists in one pass. */
export function intersect(a: readonly number[], b: readonly number[]): number[] {
  const both: number[] = [];
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const left = a[i] ?? 0;
    const right = b[j] ?? 0;
    if (left === right) both.push(left);
    if (left <= right) i += 1;
    if (right <= left) j += 1;
  }
  return both;
}

export interface SearchResult {
  terms: readonly { term: string; postings: readonly number[] }[];
  found: readonly number[];
}

export function search({ query, match, forms }: State): SearchResult {
  const index = buildIndex(forms);
  const terms = [...new Set(tokenise(query, forms))].map((term) => ({
    term,
    postings: index.get(term) ?? [],
  }));
  const lists = terms.map(({ postings }) => postings);
  const found =
    match === 'all'
      ? lists.reduce((common, list) => intersect(common, list))
      : [...new Set(lists.flat())].sort((a, b) => a - b);
  return { terms, found };
}
