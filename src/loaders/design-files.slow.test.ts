import { expect, test } from 'vitest';
import { designAt } from '../lab/model/change.ts';
import { simulate } from '../lab/index.ts';
import { findBottleneck } from '../lab/engine/find-limit.ts';
import { runLength } from '../lab/engine/measure.ts';
import { readDesigns } from './design-files.ts';

const designs = await readDesigns();

/** More than the figure plays: near a limit, chance counts for much. */
const requests = 50_000;

const steps = [...designs].flatMap(([slug, file]) =>
  file.steps.map((step, index) => ({
    ...{ slug, ...step },
    design: designAt(file, index, slug),
  })),
);

test.each(steps)(
  '$slug, “$title”, holds until the part gives way that it names',
  ({ design, load, gives }) => {
    const length = runLength(design.faults, requests);
    const last = simulate(design, { load: gives ? gives.load * 0.92 : load, ...length });
    expect(last.missed).toEqual([]);
    if (!gives) return;
    expect(gives.load).toBeGreaterThan(load);
    const broke = simulate(design, { load: gives.load * 1.08, ...length });
    expect(broke.missed).not.toEqual([]);
    expect(findBottleneck(design, broke).part).toBe(gives.part);
  },
);
