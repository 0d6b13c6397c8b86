import { expect, test } from 'vitest';
import { documents, indexOf, intersect, knobs, search, termsOf, type State } from './model.ts';

const words = [...new Set(documents.flatMap((text) => termsOf(text, 'exact')))];

test('the index returns the same results as a full scan', () => {
  for (const forms of ['exact', 'stems'] as const)
    for (const match of ['all', 'any'] as const)
      for (const first of words)
        for (const second of words) {
          const state: State = { query: `${first} ${second}`, match, forms };
          const asked = termsOf(state.query, forms);
          const read = documents.flatMap((text, place) => {
            const has = (term: string) => termsOf(text, forms).includes(term);
            return (match === 'all' ? asked.every(has) : asked.some(has)) ? [place + 1] : [];
          });
          expect(search(state).found, JSON.stringify(state)).toEqual(read);
        }
});

test('as in the lesson, no page has both words, but one has both stems', () => {
  expect(search({ query: 'order refund', match: 'all', forms: 'exact' }).found).toEqual([]);
  expect(search({ query: 'order refund', match: 'all', forms: 'stems' }).found).toEqual([3]);
  expect(indexOf('stems').get('refund')).toEqual([3, 4, 8]);
});

test('intersection keeps the IDs that are in both lists', () => {
  expect(intersect([1, 4, 7, 9], [2, 4, 9, 12])).toEqual([4, 9]);
  expect(intersect([], [1])).toEqual([]);
});

test('a link encodes a query with plus signs, and accepts only one to three words', () => {
  expect(knobs.query.read(knobs.query.tell('order refund'))).toBe('order refund');
  for (const text of ['', 'a b c d', 'order,refund', 'Ümlaut'])
    expect(knobs.query.read(text)).toBeUndefined();
});
