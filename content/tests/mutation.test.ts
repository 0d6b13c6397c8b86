import { expect, test } from 'vitest';
import { fingerprint, checkMutationScore } from '../../src/checks/kata/mutate/strength.ts';
import { loadKatas } from '../../src/loaders/katas/katas.ts';

test('mutation scores are current and high enough, and every surviving mutant is explained', async () => {
  const katas = (await loadKatas()).filter(({ mutation }) => mutation !== undefined);
  expect(katas.length).toBeGreaterThan(0);
  for (const kata of katas) {
    expect(checkMutationScore(kata.kata.slug, kata.mutation, await fingerprint(kata))).toEqual([]);
  }
});
