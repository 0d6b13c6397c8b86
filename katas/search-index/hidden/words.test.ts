import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { Index, wordsOf } from './search-index';
import { found, shelf, similarIds } from './shelf';

for (const [what, text, words] of [
  [
    'words in their order, as often as they are there',
    'to be or not to be',
    ['to', 'be', 'or', 'not', 'to', 'be'],
  ],
  ['lower case', 'The CAT', ['the', 'cat']],
  [
    'no signs, blanks and emoji',
    '  Well… (yes) – it’s\n\t50% off! 😀_x',
    ['well', 'yes', 'it', 's', '50', 'off', 'x'],
  ],
  ['letters and digits together', 'iPhone15 4x4 ٣٤', ['iphone15', '4x4', '٣٤']],
  [
    'no accents, however they are written',
    'Crème bru\u0302le\u0301e İstanbul Ångström',
    ['creme', 'brulee', 'istanbul', 'angstrom'],
  ],
  [
    'letters of all alphabets, with the marks that belong to them',
    'Москва हिन्दी 한국어',
    ['москва', 'हिन्दी', '한국어'],
  ],
  [
    'each Han and kana sign alone',
    '東京タワーで3時 café東',
    ['東', '京', 'タ', 'ワ', 'ー', 'で', '3', '時', 'cafe', '東'],
  ],
  ['no punctuation of Han and kana texts', '「東」、京。', ['東', '京']],
  ['letters and signs beyond U+FFFF whole', '𠮷𠮷 𐐨𐐩', ['𠮷', '𠮷', '𐐨𐐩']],
  ['no numbers but decimal digits', '5m² ½', ['5m']],
  ['nothing where there is no word', '… !?', []],
] as const) {
  it(
    `takes a text apart: ${what}`,
    story('What is not taken apart in the same way cannot be found again.', (s) => {
      const told = s.watch('words', { of: wordsOf });
      expect(told.of(text)).toEqual(words.map((word) => word.normalize('NFC')));
    }),
  );
}

it(
  'finds the texts that have a word, each once, and no others',
  story('That is what an index is for. Part of a word is another word.', (s) => {
    const index = shelf(s, { a: 'The cat sat, and the cat slept.', b: 'A dog and a cat', c: 'Concatenate!' });
    expect(found(index, 'cat')).toEqual(['a', 'b']);
    expect(found(index, 'dog')).toEqual(['b']);
    expect(found(index, 'ca')).toEqual([]);
  }),
);

it(
  'takes the query apart as it does the texts',
  story('People type CREME, Crème and creme, and mean one thing.', (s) => {
    const index = shelf(s, { menu: 'Crème brûlée' });
    for (const query of ['CREME', 'crème', 'Cre\u0300me', ' creme, '])
      expect(found(index, query)).toEqual(['menu']);
  }),
);

it(
  'finds words that mean something in JavaScript, and texts with any id',
  story('In a plain object, ‘constructor’ is there before anybody has written it.', (s) => {
    const index = s.create('index', Index);
    const names = ['constructor', 'toString', 'valueOf', 'hasOwnProperty'];
    for (const name of names) expect(found(index, name)).toEqual([]);
    for (const id of ['', '__proto__', '0', 'constructor']) index.add(id, names.join(' '));
    for (const name of names) expect(found(index, name)).toEqual(['', '0', '__proto__', 'constructor']);
  }),
);

it(
  'keeps apart ids that differ only in case, spaces, leading zeros or Unicode form',
  story('Words are normalized, ids are not. If two ids are merged, one text is lost.', (s) => {
    const index = s.create('index', Index);
    for (const id of similarIds) index.add(id, 'card');
    expect(found(index, 'card')).toEqual(similarIds.toSorted());
  }),
);

it(
  'shares nothing with another index',
  story('The index of the help pages must not know the mail of the staff.', (s) => {
    const pages = s.create('pages', Index);
    const mail = s.create('mail', Index);
    mail.add('1', 'secret');
    expect(found(pages, 'secret')).toEqual([]);
    expect(found(mail, 'secret')).toEqual(['1']);
  }),
);
