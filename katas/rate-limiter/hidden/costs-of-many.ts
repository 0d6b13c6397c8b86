import { expect, it } from 'vitest';
import { growth, story } from 'lockstep/kit';
import { createLimiter, createWindow, type Limiter } from './rate-limiter';

const seldom = { limit: 1, burst: 1 };

/** A limiter to which a new key comes each ms, while the oldest one is forgotten: it always remembers `size` keys. */
class Crowd {
  time = 0;
  readonly limiter: Limiter<number>;
  constructor(
    make: (options: { limit: number; perMs: number; now: () => number }) => Limiter<number>,
    size: number,
  ) {
    this.limiter = make({ limit: 1, perMs: size, now: () => this.time });
  }
  come() {
    this.time++;
    this.limiter.take(this.time);
  }
}

const crowds = {
  createLimiter: (size: number) => new Crowd((options) => createLimiter({ ...seldom, ...options }), size),
  createWindow: (size: number) => new Crowd((options) => createWindow(options), size),
};

for (const [name, build] of Object.entries(crowds)) {
  it(
    `take costs the same with 40,000 keys as with 100 (${name})`,
    story(
      'A limiter is asked before everything else. What it looks through at each request, everybody waits for.',
      (s) => {
        s.say('fill small limiters with 100 keys, and a large one with 40,000, one each ms');
        s.say('take each step in small and large, in turns, and compare what it costs');
        let large: Crowd | undefined;
        const costs = growth({
          build: (size) => (size === 40_000 ? (large = build(size)) : build(size)),
          fill: (crowd: Crowd) => crowd.come(),
          steps: {
            'a new key, while another is forgotten': (crowd) => crowd.come(),
            'a key that is refused': ({ limiter, time }, i, size) => limiter.take(time - (i % (size / 2))),
          },
        });
        for (const [step, cost] of Object.entries(costs))
          expect({ [step]: cost }).toEqual({ [step]: 'flat' });
        s.say('a limiter must not get there by dropping keys that are still limited');
        expect(large?.limiter.size, 'the size of the large limiter').toBe(40_000);
      },
    ),
  );
}

/** A window that is always full: with each ms one request leaves it, and one enters. */
class Busy {
  time = 0;
  readonly limiter: Limiter<string>;
  constructor(limit: number) {
    this.limiter = createWindow({ limit, perMs: limit, now: () => this.time });
  }
  come() {
    this.time++;
    this.limiter.take('ann');
  }
}

it(
  'take costs the same in a window of 40,000 requests as in one of 100',
  story(
    'The customers with the highest limits ask most often. They must not be the ones who wait longest.',
    (s) => {
      s.say('fill small windows with 100 requests, and a large one with 40,000, one each ms');
      s.say('take each step in small and large, in turns, and compare what it costs');
      const costs = growth({
        build: (size) => new Busy(size),
        fill: (busy: Busy) => busy.come(),
        steps: {
          'one that is allowed': (busy) => busy.come(),
          'one that is refused': ({ limiter }) => limiter.take('ann'),
        },
      });
      for (const [step, cost] of Object.entries(costs)) expect({ [step]: cost }).toEqual({ [step]: 'flat' });
    },
  ),
);
