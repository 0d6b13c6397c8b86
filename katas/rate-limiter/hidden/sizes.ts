import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { openBucket, openWindow } from './doors';

/** An empty bucket takes 5,000 ms to fill, although one token comes each second. */
const rule = { limit: 1, perMs: 1_000, burst: 5 };

it(
  'remembers every bucket that is not full, however long that takes',
  story('Who has used up a day’s allowance gets a new one by waiting until they are forgotten.', (s) => {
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
  'counts no key that was not asked for while an empty bucket would have filled',
  story('A crawler with a new address for each request leaves a million keys behind in a night.', (s) => {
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
  'remembers a window while something counts in it, and forgets it perMs after the last take',
  story('A window is empty when its last request has left it. There is nothing more to know.', (s) => {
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
  'remembers nothing of a take with a bad cost',
  story('What is refused for its form must not cost memory either.', (s) => {
    const { limiter } = openBucket(s, rule);
    expect(() => limiter.take('ann', 0)).toThrow(RangeError);
    expect(limiter.size).toBe(0);
  }),
);

it(
  'forgets keys on time after the clock was set back',
  story('A key that seems to come from the future must not keep all later ones in memory.', (s) => {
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
  'remembers a key that is idle for almost a year, if its limit is for a year',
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
