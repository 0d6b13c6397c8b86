import { expect, it } from 'vitest';
import { fc, property, story, type Story } from 'lockstep/kit';
import { CountMinSketch } from './trending';

/** An empty sketch and its rows. Calls on `sketch` appear in the story, and calls on `quiet` do not. */
function openSketch(s: Story, depth: number, width: number) {
  const rows = Array.from({ length: depth }, () => new Uint32Array(width));
  const quiet = new CountMinSketch(rows);
  const sketch = s.watch(
    'sketch',
    quiet,
    `const sketch = new CountMinSketch(${depth} rows of ${width} counters)`,
  );
  return { sketch, quiet, rows };
}

const typos = (length: number): string[] => Array.from({ length }, (_, index) => `typo${index}`);

it(
  'counts exactly while there are no collisions',
  story('With far more counters than terms, a sketch is as accurate as a map.', (s) => {
    const { sketch } = openSketch(s, 3, 1000);
    for (const term of ['goal', 'tea', 'goal']) sketch.add(term);
    expect(sketch.estimate('goal')).toBe(2);
    expect(sketch.estimate('tea')).toBe(1);
    expect(sketch.estimate('rain')).toBe(0);
    expect(sketch.estimate('goal')).toBe(2);
  }),
);

it(
  'keeps all of its state in the rows',
  story(
    'A checkpoint saves only the rows. Anything else is lost in a crash, and takes memory for every term.',
    (s) => {
      const { sketch, rows } = openSketch(s, 3, 1000);
      sketch.add('goal');
      expect(
        rows.map((row) => row.reduce((a, b) => a + b)),
        'the sum of each row',
      ).toEqual([1, 1, 1]);
      const copy = new CountMinSketch(rows.map((row) => row.slice()));
      expect(
        s.watch('copy', copy, 'const copy = new CountMinSketch(a copy of the rows)').estimate('goal'),
      ).toBe(1);
    },
  ),
);

it(
  'returns the smallest of a term’s counters',
  story('Collisions only add to a counter. Any larger counter makes a rare term look like a trend.', (s) => {
    for (const counts of [
      [7, 3, 9],
      [3, 9, 7],
      [9, 7, 3],
      [7, 0, 9],
      [90_000, 80_000, 100_000],
    ]) {
      s.say(`a sketch with three rows, whose counters are all ${counts.join(', then ')}`);
      const sketch = s.watch(
        'sketch',
        new CountMinSketch(counts.map((count) => new Uint32Array(8).fill(count))),
      );
      expect(sketch.estimate('goal')).toBe(Math.min(...counts));
    }
  }),
);

it(
  'spreads terms over the whole of each row',
  story('Counters that no term can reach waste memory, and the others have more collisions.', (s) => {
    for (const width of [30, 90_000]) {
      const { quiet, rows } = openSketch(s, 2, width);
      s.say('add 900 terms, and divide each row into 30 equal parts');
      for (const term of typos(900)) quiet.add(term);
      const part = width / 30;
      const used = rows.map(
        (row) =>
          Array.from({ length: 30 }, (_, i) => row.subarray(i * part, (i + 1) * part)).filter((counters) =>
            counters.some(Boolean),
          ).length,
      );
      expect(used, 'parts with a non-zero counter').toEqual([30, 30]);
    }
  }),
);

it(
  'hashes each row independently',
  story('If terms that collide in one row collide in all of them, the extra rows correct nothing.', (s) => {
    const { sketch, quiet } = openSketch(s, 4, 16);
    sketch.add('goal');
    s.say('estimate 2,000 terms that were never added: about 125 collide with it in any one row');
    const inflated = typos(2000).filter((term) => quiet.estimate(term) > 0);
    expect(inflated.length, 'terms with an estimate above 0').toBeLessThanOrEqual(30);
  }),
);

it(
  'never underestimates in a random stream',
  property(
    {
      why: 'An estimate that is too low can hide a real trend.',
      seed: 2,
      runs: 60,
      of: fc.record({
        depth: fc.integer({ min: 1, max: 5 }),
        width: fc.integer({ min: 1, max: 9 }),
        terms: fc.array(fc.constantFrom(...'abcdefgh'), { maxLength: 40, size: 'max' }),
      }),
    },
    ({ depth, width, terms }, s) => {
      const { sketch } = openSketch(s, depth, width);
      for (const term of terms) sketch.add(term);
      for (const term of new Set(terms)) {
        const estimate = sketch.estimate(term);
        expect(estimate).toBeGreaterThanOrEqual(terms.filter((other) => other === term).length);
        expect(estimate).toBeLessThanOrEqual(terms.length);
      }
    },
  ),
);

it(
  'counts a term 70,000 times',
  story('A 16-bit counter overflows on exactly the terms that are trending.', (s) => {
    const { sketch, quiet } = openSketch(s, 2, 100);
    s.say("sketch.add('goal'), 70,000 times");
    for (let count = 0; count < 70_000; count++) quiet.add('goal');
    expect(sketch.estimate('goal')).toBe(70_000);
  }),
);
