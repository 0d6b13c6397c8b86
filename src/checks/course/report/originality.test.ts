import { expect, test } from 'vitest';
import { indexRuns, sharedRuns } from './originality.ts';

const document = 'One two three four five six seven eight nine ten eleven, twelve. A cache is fast.';
const index = indexRuns([document]);

test('ten words in a row that a document has are found, whatever stands between them', () => {
  const copied = 'Mine: two *three* four [five](x) six seven — eight nine “ten” Eleven! Mine.';
  expect(sharedRuns(copied, index)).toEqual(['two three four five six seven eight nine ten eleven']);
});

test('nine words in a row are nobody’s', () => {
  expect(sharedRuns('two three four five six seven eight nine ten and more of my own words', index)).toEqual(
    [],
  );
});

test('runs that overlap are told as one', () => {
  expect(sharedRuns(document, index)).toHaveLength(1);
});
