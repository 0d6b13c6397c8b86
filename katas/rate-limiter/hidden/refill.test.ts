import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { countAllowed, openBucket } from './doors';
import { similarKeys } from './similar-keys';

const rule = { limit: 10, perMs: 1_000, burst: 5 };

it(
  'lets a new key take its whole burst at once, and not one more',
  story('A page that opens sends a handful of requests together. That is no attack.', (s) => {
    const { limiter } = openBucket(s, rule);
    expect(countAllowed(limiter, 7), 'takes allowed').toBe(5);
  }),
);

it(
  'gives one token back in each perMs / limit',
  story(
    'Whoever comes at the agreed pace is never refused, and whoever comes twice as fast half the time.',
    (s) => {
      const { limiter, clock } = openBucket(s, rule);
      countAllowed(limiter, 5);
      for (let i = 0; i < 3; i++) {
        clock.advance(100);
        expect(limiter.take('ann').allowed).toBe(true);
        expect(limiter.take('ann').allowed).toBe(false);
      }
      clock.advance(300);
      expect(countAllowed(limiter, 4), 'takes allowed').toBe(3);
    },
  ),
);

it(
  'gives limit tokens back in perMs, though the bucket has room for more',
  story(
    'A bucket for 30 requests, at 10 a second, is full after three seconds, and not at the next full second.',
    (s) => {
      const { limiter, clock } = openBucket(s, { ...rule, burst: 30 });
      countAllowed(limiter, 30);
      clock.advance(1_000);
      expect(countAllowed(limiter, 12), 'takes allowed').toBe(10);
    },
  ),
);

it(
  'holds no more than its burst, however long nobody came',
  story('Who was away for a night must not send a night’s worth of requests in the morning.', (s) => {
    const { limiter, clock } = openBucket(s, rule);
    countAllowed(limiter, 2);
    clock.advance(36_000_000);
    expect(countAllowed(limiter, 7), 'takes allowed').toBe(5);
    clock.advance(100);
    expect(countAllowed(limiter, 2), 'takes allowed').toBe(1);
  }),
);

it(
  'takes as many tokens as a request costs, or none',
  story('A search over a whole country costs as much as ten addresses.', (s) => {
    const { limiter, clock } = openBucket(s, rule);
    expect(limiter.take('ann', 3).allowed).toBe(true);
    expect(limiter.take('ann', 3).allowed).toBe(false);
    expect(limiter.take('ann', 2).allowed).toBe(true);
    expect(limiter.take('ann').allowed).toBe(false);
    clock.advance(500);
    expect(limiter.take('ann', 5).allowed).toBe(true);
  }),
);

it(
  'has a bucket for each key, as a Map tells keys apart',
  story('One customer’s script must not lock out the others, whatever they are called.', (s) => {
    const { limiter } = openBucket<unknown>(s, { ...rule, burst: 1 });
    const keys = [1, '1', 'ann', '__proto__', 'constructor', NaN, undefined, null, {}, {}, ...similarKeys];
    expect(keys.map((key) => limiter.take(key).allowed)).toEqual(keys.map(() => true));
    expect(keys.map((key) => limiter.take(key).allowed)).toEqual(keys.map(() => false));
  }),
);

it(
  'shares nothing with another limiter',
  story('The limit for searches is not the one for addresses.', (s) => {
    const [first, second] = [openBucket(s, rule), openBucket(s, rule)];
    countAllowed(first.limiter, 5);
    expect(countAllowed(second.limiter, 7), 'takes allowed').toBe(5);
  }),
);
