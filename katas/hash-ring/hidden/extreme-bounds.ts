import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { keysOf, ringWith } from './circle';
import { HashRing } from './hash-ring';
import { abc, loads, three } from './loads';

it(
  'divides last when it works out a bound, so that a whole number stays whole',
  story('25 × 7 ÷ 25 is 7, but 25 × (7 ÷ 25) is 7.000000000000001, which is rounded up to 8.', (s) => {
    const { ring } = ringWith(s, three, { vnodes: 1, loadFactor: 1 });
    ring.add('a', 7);
    ring.add('b', 18);
    for (const key of keysOf(25, 'k')) ring.place(key);
    expect(loads(ring)).toEqual({ a: 7, b: 18 });
  }),
);

it(
  'rounds a bound up however little it is above a whole number',
  story(
    'The smallest share of one key is still room for one. A tolerance for rounding errors takes it away.',
    (s) => {
      const ring = abc(s, 1);
      ring.add('a', 1e-12);
      expect(['k10', 'k11'].map((key) => ring.place(key))).toEqual(['a', 'b']);
    },
  ),
);

it(
  'places every key at its owner if loadFactor is huge',
  story('A huge factor is how bounds are switched off. Such a bound does not fit into 32 bits.', (s) => {
    for (const loadFactor of [3 * 2 ** 32, Number.MAX_SAFE_INTEGER]) {
      const ring = abc(s, loadFactor);
      for (const key of keysOf(4, 'k')) ring.place(key);
      ring.release('k0');
      expect(loads(ring)).toEqual({ a: 3, b: 0, c: 0 });
    }
  }),
);

it(
  'finds room behind 20,000 points of a node that is full',
  story('There is always room somewhere. A search that gives up, or recurses, does not get there.', (s) => {
    s.say('the points of a lie at 0 to 19,999, and those of b after them');
    const hash = (text: string) => Number(text.slice(2)) + (text.startsWith('b') ? 20_000 : 0);
    const ring = s.create('ring', HashRing, { vnodes: 1, loadFactor: 1, hash });
    ring.add('a', 20_000);
    ring.add('b', 20_000);
    expect(['k 0', 'k 1'].map((key) => ring.place(key))).toEqual(['a', 'b']);
  }),
);

it(
  'uses a loadFactor of 1.0001 as it is',
  story('Rounded to 1, it gives a node room for one key less.', (s) => {
    const ring = abc(s, 1.0001);
    expect(['k10', 'k11', 'k12'].map((key) => ring.place(key))).toEqual(['a', 'b', 'a']);
  }),
);

it(
  'moves 600 keys in one call when a node joins, and again when one leaves',
  story('The bound holds after every call. Nothing comes later to finish a rebalancing.', (s) => {
    const tight = { vnodes: 1, loadFactor: 1 };
    const ring = new HashRing(tight);
    s.say('a ring with loadFactor 1 and the node a; 1,200 keys are placed; b joins');
    ring.add('a');
    for (const key of keysOf(1_200)) ring.place(key);
    ring.add('b');
    expect(loads(ring)).toEqual({ a: 600, b: 600 });
    s.say('a leaves');
    ring.remove('a');
    expect(loads(ring)).toEqual({ b: 1_200 });
  }),
);
