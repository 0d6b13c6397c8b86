import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { Index, wordsOf } from './search-index';
import { found, indexWith, similarIds } from './fixtures';

const coreCases = [
  ['words in order, with repeats', 'to be or not to be', ['to', 'be', 'or', 'not', 'to', 'be']],
  ['into lower case', 'The CAT', ['the', 'cat']],
  ['at spaces and punctuation', ' Well, (yes): 50% off!', ['well', 'yes', '50', 'off']],
  ['letters and digits together', 'iPhone15 4x4', ['iphone15', '4x4']],
  ['a text without words as an empty array', '… !?', []],
] as const;

const edgeCases = [
  [
    'around symbols, underscores and emoji',
    '  Well… (yes) – it’s\n\t50% off! 😀_x',
    ['well', 'yes', 'it', 's', '50', 'off', 'x'],
  ],
  ['digits of any script', 'iPhone15 4x4 ٣٤', ['iphone15', '4x4', '٣٤']],
  [
    'without accents, in any Unicode form',
    'Crème bru\u0302le\u0301e İstanbul Ångström',
    ['creme', 'brulee', 'istanbul', 'angstrom'],
  ],
  [
    'letters of any alphabet, with their combining marks',
    'Москва हिन्दी 한국어',
    ['москва', 'हिन्दी', '한국어'],
  ],
  [
    'each Han and kana character separately',
    '東京タワーで3時 café東',
    ['東', '京', 'タ', 'ワ', 'ー', 'で', '3', '時', 'cafe', '東'],
  ],
  ['decomposed Hangul as whole syllables', '한국어 검색'.normalize('NFD'), ['한국어', '검색']],
  ['decomposed kana as whole characters', 'ガイド'.normalize('NFD'), ['ガ', 'イ', 'ド']],
  ['ligatures and full-width letters as they are', 'ﬁn ａ１', ['ﬁn', 'ａ１']],
  ['Greek and Cyrillic without accents', 'Αθήνα ёлка', ['αθηνα', 'елка']],
  ['around CJK punctuation', '「東」、京。', ['東', '京']],
  ['characters beyond U+FFFF whole', '𠮷𠮷 𐐨𐐩', ['𠮷', '𠮷', '𐐨𐐩']],
  ['only decimal digits as numbers', '5m² ½', ['5m']],
] as const;

for (const [i, [what, text, words]] of [...coreCases, ...edgeCases].entries()) {
  it(
    `tokenizes ${what}`,
    { tags: i < coreCases.length ? [] : ['edge'] },
    story('A search finds a word only if documents and queries are tokenized by the same rules.', (s) => {
      const watched = s.watch('words', { of: wordsOf });
      expect(watched.of(text)).toEqual(words.map((word) => word.normalize('NFC')));
    }),
  );
}

it(
  'finds each document that contains a word once, and no others',
  story('The index matches whole words, not parts of words.', (s) => {
    const index = indexWith(s, {
      a: 'The cat sat, and the cat slept.',
      b: 'A dog and a cat',
      c: 'Concatenate!',
    });
    expect(found(index, 'cat')).toEqual(['a', 'b']);
    expect(found(index, 'dog')).toEqual(['b']);
    expect(found(index, 'ca')).toEqual([]);
  }),
);

for (const [suffix, tags, text, queries] of [
  ['', [], 'Gift card', ['GIFT', 'gift', ' gift, ']],
  [', including accents', ['edge'], 'Crème brûlée', ['CREME', 'crème', 'Cre\u0300me', ' creme, ']],
] as const)
  it(
    `tokenizes the query like the documents${suffix}`,
    { tags: [...tags] },
    story('Users type a word in different forms and expect the same results.', (s) => {
      const index = indexWith(s, { menu: text });
      for (const query of queries) expect(found(index, query)).toEqual(['menu']);
    }),
  );

it(
  'accepts words and IDs such as constructor and __proto__',
  { tags: ['edge'] },
  story('A plain object inherits ‘constructor’, so it is not an empty map.', (s) => {
    const index = s.create('index', Index);
    const names = ['constructor', 'toString', 'valueOf', 'hasOwnProperty'];
    for (const name of names) expect(found(index, name)).toEqual([]);
    for (const id of ['', '__proto__', '0', 'constructor']) index.add(id, names.join(' '));
    for (const name of names) expect(found(index, name)).toEqual(['', '0', '__proto__', 'constructor']);
  }),
);

it(
  'distinguishes IDs that differ only in case, spaces, leading zeros or Unicode form',
  { tags: ['edge'] },
  story('Words are normalised, but IDs are not. If two IDs are merged, one document is lost.', (s) => {
    const index = s.create('index', Index);
    for (const id of similarIds) index.add(id, 'card');
    expect(found(index, 'card')).toEqual(similarIds.toSorted());
  }),
);

it(
  'shares no state with another index',
  story('A search of the help pages must not find the staff’s email.', (s) => {
    const pages = s.create('pages', Index);
    const mail = s.create('mail', Index);
    mail.add('1', 'secret');
    expect(found(pages, 'secret')).toEqual([]);
    expect(found(mail, 'secret')).toEqual(['1']);
  }),
);
