import { fc, type Arbitrary, type Story } from 'lockstep/kit';
import { Index } from './search-index';
import type { Term } from './naive';

/** Different ids that become equal when they are lower-cased, trimmed, parsed as numbers or normalized. */
export const similarIds = ['zo\u00eb', 'Zo\u00eb', 'zo\u00eb ', 'zoe\u0308', '7', '07'];

/** An index with these texts, named by their ids. */
export const shelf = (s: Story, texts: Readonly<Record<string, string>>): Index => {
  const index = s.create('index', Index);
  for (const [id, text] of Object.entries(texts)) index.add(id, text);
  return index;
};

/** Which texts are found, in the order of their ids. */
export const found = (index: Index, query: string): string[] =>
  index
    .search(query, 1_000)
    .map(({ id }) => id)
    .sort();

/** One of them is in every plain object before anybody has put it there. */
const word = fc.constantFrom('a', 'b', 'c', 'constructor');
/** Texts of a few words, all of which come up again and again. */
export const text = fc.array(word, { maxLength: 7 });
const term: Arbitrary<Term> = fc.record({
  words: fc.array(word, { minLength: 1, maxLength: 2 }),
  isExcluded: fc.constantFrom(false, false, true),
});
/** Up to three alternatives of up to two terms. */
export const query = fc.array(fc.array(term, { minLength: 1, maxLength: 2 }), { minLength: 1, maxLength: 3 });
