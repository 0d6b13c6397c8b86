import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { openBucket, openWindow } from './limiters';

/** An empty bucket takes 5,000 ms to fill, although one token comes each second. */
const rule = { limit: 1, perMs: 1_000, burst: 5 };

it(
  'keeps every bucket that is not full',
  story('If a bucket is evicted too early, its client gets a full one just by waiting.', (s) => {
    const { limiter, clock } = openBucket(s, rule);
    limiter.take('ann', 5);
    limiter.take('bob', 5);
    clock.advance(4_999);
    expect(limiter.size).toBe(2);
    expect(limiter.take('ann')).toEqual({ allowed: true, remaining: 3, retryAfterMs: 0 });
    clock.advance(1);
    expect(limiter.size).toBe(1);
    expect(limiter.take('ann', 5)).toEqual({ allowed: false, remaining: 4, retryAfterMs: 1_000 });
  }),
);

it(
  'evicts a bucket that has been idle for its fill time',
  story('A crawler with a new address for each request leaves a million keys behind overnight.', (s) => {
    const { limiter, clock } = openBucket(s, rule);
    for (const key of ['ann', 'bob', 'cat', 'dan']) {
      limiter.take(key, 5);
      clock.advance(1_000);
    }
    limiter.take('ann', 4);
    expect(limiter.size).toBe(4);
    clock.advance(2_000);
    expect(limiter.size).toBe(3);
    clock.advance(2_000);
    expect(limiter.size).toBe(1);
    clock.advance(1_000);
    expect(limiter.size).toBe(0);
  }),
);

it(
  'keeps a window until perMs after its last request, then evicts it',
  story('Once its last request has left, a window holds no information.', (s) => {
    const { limiter, clock } = openWindow(s, { limit: 3, perMs: 1_000 });
    limiter.take('ann', 3);
    clock.advance(500);
    limiter.take('bob', 1);
    clock.advance(499);
    expect(limiter.size).toBe(2);
    clock.advance(1);
    expect(limiter.size).toBe(1);
    clock.advance(500);
    expect(limiter.size).toBe(0);
    expect(limiter.take('ann', 3)).toEqual({ allowed: true, remaining: 0, retryAfterMs: 0 });
  }),
);

it(
  'stores no key for a request with an invalid cost',
  { tags: ['edge'] },
  story('Invalid requests must not use memory.', (s) => {
    const { limiter } = openBucket(s, rule);
    expect(() => limiter.take('ann', 0)).toThrow(RangeError);
    expect(limiter.size).toBe(0);
  }),
);

it(
  'evicts keys on time after the clock is set back',
  { tags: ['edge'] },
  story('A key whose timestamp is in the future must not keep all later keys in memory.', (s) => {
    for (const open of [() => openBucket(s, rule), () => openWindow(s, { limit: 5, perMs: 5_000 })]) {
      const { limiter, clock } = open();
      limiter.take('ann', 5);
      clock.setBack(3_600_000);
      limiter.take('bob', 5);
      clock.advance(4_999);
      expect(limiter.size).toBe(2);
      clock.advance(1);
      expect(limiter.size).toBe(0);
    }
  }),
);

it(
  'keeps a key that is idle for almost a year, if its limit is yearly',
  story('How long a key is needed follows from the limit. A fixed idle timeout resets long quotas.', (s) => {
    const yearly = { limit: 1, perMs: 365 * 86_400_000 };
    for (const open of [() => openBucket(s, { ...yearly, burst: 1 }), () => openWindow(s, yearly)]) {
      const { limiter, clock } = open();
      limiter.take('ann');
      clock.advance(yearly.perMs - 1);
      limiter.take('bob');
      expect(limiter.take('ann')).toEqual({ allowed: false, remaining: 0, retryAfterMs: 1 });
    }
  }),
);

it(
  'evicts the key 0, the empty string and the keys after them',
  story('If eviction stops at user 0 or at an empty header, no later key is ever evicted.', (s) => {
    const openers = [
      () => openBucket<number | string>(s, rule),
      () => openWindow<number | string>(s, { limit: 5, perMs: 5_000 }),
    ];
    for (const open of openers) {
      const { limiter, clock } = open();
      for (const key of [0, '', 'ann']) limiter.take(key, 5);
      expect(limiter.size).toBe(3);
      clock.advance(5_000);
      limiter.take('bob', 5);
      expect(limiter.size).toBe(1);
    }
  }),
);
