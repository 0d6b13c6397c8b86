import { expect, it } from 'vitest';
import { fc, property, story, type Story } from 'lockstep/kit';
import { WindowCounter } from './trending';

const maps = (length: number) => Array.from({ length }, () => new Map<string, number>());

/** Creates a counter, and returns a function that sets the clock and returns that counter. */
function openCounter(s: Story, buckets = maps(3), bucketMs = 1000, start = 0) {
  let time = start;
  const opening = `const counter = new WindowCounter(${buckets.length} maps, ${bucketMs}, now)`;
  const counter = s.watch('counter', new WindowCounter(buckets, bucketMs, () => time), opening);
  return (ms: number): WindowCounter => {
    time = ms;
    s.say(`at ${ms} ms:`);
    return counter;
  };
}

it(
  'forgets the oldest bucket when a new one starts',
  story('If old posts still count, yesterday’s topics stay on the list.', (s) => {
    const at = openCounter(s);
    for (const ms of [500, 1500, 2500]) at(ms).add('goal');
    expect(at(2999).count('goal')).toBe(3);
    at(3000).add('goal');
    expect(at(3000).count('goal')).toBe(3);
  }),
);

it(
  'expires buckets while nobody posts',
  story('At night, users still read the list although few of them post. It must not freeze.', (s) => {
    const at = openCounter(s);
    at(500).add('goal');
    at(1500).add('goal');
    expect(at(3000).count('goal')).toBe(1);
    expect(at(4000).count('goal')).toBe(0);
  }),
);

it(
  'expires every bucket that a gap skips',
  story('Several buckets can expire between two calls, and the ring can return to the same map.', (s) => {
    const at = openCounter(s);
    for (const ms of [0, 1000, 2000]) at(ms).add('goal');
    at(4000).add('goal');
    expect(at(4000).count('goal')).toBe(2);
    at(7000).add('goal');
    expect(at(7000).count('goal')).toBe(1);
  }),
);

it(
  'clears each map once after years without a call',
  story(
    'A loop over every elapsed bucket blocks the server. A real clock starts over 50 years after 0.',
    (s) => {
      let clears = 0;
      class CountingMap extends Map<string, number> {
        override clear(): void {
          if (++clears > 20) throw new Error('the 3 maps were cleared more than 20 times');
          super.clear();
        }
      }
      const at = openCounter(s, [new CountingMap(), new CountingMap(), new CountingMap()]);
      at(0).add('goal');
      at(1_800_000_000_000).add('goal');
      expect(at(1_800_000_000_000).count('goal')).toBe(1);
    },
  ),
);

it(
  'keeps only recent terms, in the given maps',
  story('Most terms occur once. If they are never deleted, memory grows with every typo.', (s) => {
    const buckets = maps(3);
    const at = openCounter(s, buckets);
    for (let second = 0; second < 7; second++) at(second * 1000).add(`typo${second}`);
    const stored = buckets.flatMap((bucket) => [...bucket.keys()]).sort();
    expect(stored, 'the terms in the maps').toEqual(['typo4', 'typo5', 'typo6']);
  }),
);

const gap = fc.oneof(fc.nat(12), fc.nat(12), fc.nat(70));

it(
  'counts random posts correctly',
  property(
    {
      why: 'A post counts from the moment it is added until its bucket leaves the window.',
      seed: 1,
      runs: 120,
      of: fc.record({
        length: fc.integer({ min: 1, max: 5 }),
        start: fc.constantFrom(0, 27, 1_800_000_000_003),
        steps: fc.array(fc.tuple(gap, fc.boolean(), fc.constantFrom('goal', 'goalie')), {
          maxLength: 30,
          size: 'max',
        }),
      }),
    },
    ({ length, start, steps }, s) => {
      const at = openCounter(s, maps(length), 10, start);
      const posts: { term: string; bucket: number }[] = [];
      let time = start;
      for (const [ms, isPost, term] of steps) {
        time += ms;
        const bucket = Math.floor(time / 10);
        if (isPost) {
          at(time).add(term);
          posts.push({ term, bucket });
        } else {
          const recent = posts.filter((post) => post.term === term && bucket - post.bucket < length);
          expect(at(time).count(term)).toBe(recent.length);
        }
      }
    },
  ),
);

it(
  'counts every one of 12,000 terms in a bucket',
  story('Most terms occur only once. They must not crowd out a term that is about to trend.', (s) => {
    const counter = new WindowCounter(maps(3), 1000, () => 0);
    const terms = Array.from({ length: 12_000 }, (_, index) => `term${index}`);
    s.say('at 0 ms, add 12,000 different terms once each');
    for (const term of terms) counter.add(term);
    const counted = terms.filter((term) => counter.count(term) === 1);
    expect(counted.length, 'the number of terms with a count of 1').toBe(12_000);
  }),
);
