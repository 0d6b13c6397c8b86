import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { refusesBadCosts } from './costs';
import { countAllowed, openWindow } from './doors';
import { windowsAgree } from './random-takes';
import { createWindow } from './rate-limiter';
import { standsStill } from './set-back';
import { similarKeys } from './similar-keys';

it(
  'lets no more than its limit through around the end of a minute',
  story('Counters that start again at each full minute let 200 through within two seconds.', (s) => {
    const { limiter, clock } = openWindow(s, { limit: 100, perMs: 60_000 }, 1_790_000_039_000);
    s.say('it is 59 s past the minute');
    expect(countAllowed(limiter, 101), 'takes allowed').toBe(100);
    clock.advance(1_000);
    expect(countAllowed(limiter, 100), 'takes allowed').toBe(0);
    clock.advance(58_999);
    expect(countAllowed(limiter, 1), 'takes allowed').toBe(0);
    clock.advance(1);
    expect(countAllowed(limiter, 101), 'takes allowed').toBe(100);
  }),
);

it(
  'counts each take until just before perMs have passed, and no longer',
  story('Room comes back as it was taken: bit by bit, and not all at once.', (s) => {
    const { limiter, clock } = openWindow(s, { limit: 3, perMs: 1_000 });
    for (const remaining of [2, 1, 0]) {
      expect(limiter.take('ann')).toEqual({ allowed: true, remaining, retryAfterMs: 0 });
      clock.advance(300);
    }
    clock.advance(99);
    expect(limiter.take('ann')).toEqual({ allowed: false, remaining: 0, retryAfterMs: 1 });
    clock.advance(1);
    expect(limiter.take('ann')).toEqual({ allowed: true, remaining: 0, retryAfterMs: 0 });
    expect(limiter.take('ann')).toEqual({ allowed: false, remaining: 0, retryAfterMs: 300 });
  }),
);

it(
  'does not count what it refuses',
  story('A client that knocks all the time is let in when its time has come.', (s) => {
    const { limiter, clock } = openWindow(s, { limit: 2, perMs: 1_000 });
    countAllowed(limiter, 2);
    for (let i = 1; i < 10; i++) {
      clock.advance(100);
      expect(limiter.take('ann')).toMatchObject({ allowed: false, retryAfterMs: 1_000 - i * 100 });
    }
    clock.advance(100);
    expect(countAllowed(limiter, 3), 'takes allowed').toBe(2);
  }),
);

it(
  'tells a take that costs more to wait until as much has left the window',
  story('The oldest request leaves first. That may not be enough for a large one.', (s) => {
    const { limiter, clock } = openWindow(s, { limit: 5, perMs: 1_000 });
    for (const cost of [1, 3, 1]) {
      limiter.take('ann', cost);
      clock.advance(100);
    }
    expect([1, 2, 4, 5].map((cost) => limiter.take('ann', cost).retryAfterMs)).toEqual([700, 800, 800, 900]);
    clock.advance(700);
    expect(limiter.take('ann', 2)).toEqual({ allowed: false, remaining: 1, retryAfterMs: 100 });
    expect(limiter.take('ann', 1)).toEqual({ allowed: true, remaining: 0, retryAfterMs: 0 });
  }),
);

it(
  'has a window for each key, as a Map tells keys apart',
  story('Customers do not know of each other, whatever they are called.', (s) => {
    const { limiter } = openWindow<unknown>(s, { limit: 2, perMs: 1_000 });
    const keys = [1, '1', '__proto__', NaN, {}, {}, ...similarKeys];
    expect(keys.map((key) => limiter.take(key, 2).allowed)).toEqual(keys.map(() => true));
    expect(keys.map((key) => limiter.take(key).allowed)).toEqual(keys.map(() => false));
  }),
);

it(
  'gives each caller an answer of its own (window)',
  story('What callers do to their answer is their business.', (s) => {
    const limiter = createWindow<string>({ limit: 1, perMs: 1_000, now: () => 0 });
    s.say('const limiter = createWindow({ limit: 1, perMs: 1000 })');
    for (const key of ['ann', 'bob']) {
      for (const allowed of [true, false]) {
        s.say(`limiter.take('${key}'); the caller then changes the answer`);
        const answer = limiter.take(key);
        expect(answer).toMatchObject({ allowed });
        answer.allowed = !allowed;
      }
    }
  }),
);

refusesBadCosts('window');
standsStill('window');
windowsAgree();
