import { expect, it } from 'vitest';
import { fc, property, story } from 'lockstep/kit';
import { Index } from './search-index';
import { searchNaively, write } from './naive';
import { found, query, shelf, text } from './shelf';

const texts = {
  a: 'the gift card is lost',
  b: 'a card for a gift',
  c: 'gift card refund',
  d: 'refund of an invoice',
  e: 'gift of a card and a refund',
};

for (const [what, asked, ids] of [
  ['all words of a query', 'card gift', ['a', 'b', 'c', 'e']],
  ['all words, also one that no text has', 'card unicorn', []],
  ['no text with an excluded word', 'gift -refund', ['a', 'b']],
  ['what has one alternative or the other', 'lost OR invoice', ['a', 'd']],
  ['alternatives of several words', 'lost gift OR refund invoice OR unicorn', ['a', 'd']],
  ['an excluded word only in its alternative', 'gift -refund OR refund -gift', ['a', 'b', 'd']],
  ['‘or’ in small letters as a word', 'card or invoice', []],
  ['words in quotes only side by side, in their order', '"gift card"', ['a', 'c']],
  ['three words in quotes, all in a row', '"gift card refund"', ['c']],
  ['no text with an excluded phrase', 'gift -"gift card"', ['b', 'e']],
  ['a phrase with a minus inside its quotes', '"-gift -card"', ['a', 'c']],
  ['a phrase and a word', '"gift card" lost', ['a']],
  ['nothing if nothing is wanted', '-refund', []],
  ['what the other alternatives want if one wants nothing', 'lost OR -gift OR invoice', ['a', 'd']],
  ['nothing for an empty query', '  ', []],
  ['nothing for an empty alternative', 'OR lost OR', ['a']],
  ['the same with more white space', '  gift \n\t "gift   card"  -refund ', ['a']],
  ['the same with terms in which there is no word', 'lost - !? -… "" -""', ['a']],
] as const) {
  it(
    `finds ${what}`,
    story('Whoever types more wants fewer answers, and the right ones.', (s) => {
      expect(found(shelf(s, texts), asked)).toEqual(ids);
    }),
  );
}

it(
  'tells a phrase from the word that has the same letters',
  story('Joined without a separator, two different terms look like a duplicate.', (s) => {
    const index = shelf(s, { phrase: 'gift card', word: 'giftcard', both: 'giftcard or gift card' });
    expect(found(index, '"gift card" giftcard')).toEqual(['both']);
    expect(found(index, '"gift card" -giftcard')).toEqual(['phrase']);
  }),
);

it(
  'takes OR in quotes for a word',
  story('Quotes say: exactly this. Whoever looks for the word itself has no other way.', (s) => {
    const index = shelf(s, { both: 'one or two', one: 'one', two: 'two' });
    expect(found(index, '"OR"')).toEqual(['both']);
    expect(found(index, 'one "OR" two')).toEqual(['both']);
    expect(found(index, '"one OR two"')).toEqual(['both']);
    expect(found(index, 'one -"OR"')).toEqual(['one']);
  }),
);

it(
  'takes a term of several words for a phrase, also an excluded one',
  story('東京 is Tokyo, and 京東 is a shop. Both signs are in both.', (s) => {
    const index = shelf(s, { tokyo: '東京へ', shop: '京東の東', mail: 'by e-mail', other: 'mail e' });
    expect(found(index, '東京')).toEqual(['tokyo']);
    expect(found(index, 'e-mail')).toEqual(['mail']);
    expect(found(index, 'e -e-mail')).toEqual(['other']);
  }),
);

it(
  'does not stumble over words that come again in a phrase',
  story('A phrase that is built from its pairs is found where only the pairs are.', (s) => {
    const index = shelf(s, {
      hamlet: 'to be or not to be',
      pairs: 'not to be to be or not',
      thrice: 'to to to be',
    });
    expect(found(index, '"to be or not to be"')).toEqual(['hamlet']);
    expect(found(index, '"not to be"')).toEqual(['hamlet', 'pairs']);
    expect(found(index, '"to to be"')).toEqual(['thrice']);
    expect(found(index, '"be to"')).toEqual(['pairs']);
    expect(found(index, '"OR not"')).toEqual(['hamlet', 'pairs']);
  }),
);

it(
  'finds what a search finds that reads every text',
  property(
    {
      why: 'An index is a shortcut. It must lead to the same place.',
      seed: 1,
      runs: 300,
      of: fc.record({ texts: fc.array(text, { minLength: 1, maxLength: 5 }), query }),
    },
    ({ texts, query }, s) => {
      const index = s.create('index', Index);
      const pages = texts.map((words, i) => ({ id: `${i}`, words }));
      for (const { id, words } of pages) index.add(id, words.join(' '));
      const expected = searchNaively(pages, query).map(({ id }) => id);
      const ids = found(index, write(query));
      if (ids.join() !== expected.sort().join()) expect(ids).toEqual(expected);
    },
  ),
);
