import { expect, test } from 'vitest';
import { checkMutationReport } from '../../src/checks/kata/mutate/strength.ts';
import { loadKatas } from '../../src/loaders/katas/katas.ts';

const katas = await loadKatas();

test.each(katas.map((kata) => [kata.kata.slug, kata] as const))(
  'the mutation score of %s is current and high enough, and every surviving mutant is explained',
  async (_slug, kata) => {
    expect(await checkMutationReport(kata)).toEqual([]);
  },
);
