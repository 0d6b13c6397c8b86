import { expect, it } from 'vitest';
import { growth, story } from 'lockstep/kit';
import { createLimiter, createWindow, type Limiter } from './rate-limiter';

const oneToken = { limit: 1, burst: 1 };

/** A limiter to which a new key comes each ms, while the oldest one is forgotten: it always remembers `size` keys. */
class KeyStream {
  time = 0;
  readonly limiter: Limiter<number>;
  constructor(
    make: (options: { limit: number; perMs: number; now: () => number }) => Limiter<number>,
    size: number,
  ) {
    this.limiter = make({ limit: 1, perMs: size, now: () => this.time });
  }
  step() {
    this.time++;
    this.limiter.take(this.time);
  }
}

const crowds = {
  createLimiter: (size: number) =>
    new KeyStream((options) => createLimiter({ ...oneToken, ...options }), size),
  createWindow: (size: number) => new KeyStream((options) => createWindow(options), size),
};

for (const [name, build] of Object.entries(crowds)) {
  it(
    `takes constant time with 40,000 keys (${name})`,
    story(
      'The limiter runs before every request, so a scan of its keys adds latency to all of them.',
      (s) => {
        s.say('fill small limiters with 100 keys, and a large one with 40,000, one each ms');
        s.say('time each operation in the small and the large ones, alternately, and compare');
        let large: KeyStream | undefined;
        const costs = growth({
          build: (size) => (size === 40_000 ? (large = build(size)) : build(size)),
          fill: (crowd: KeyStream) => crowd.step(),
          steps: {
            'a new key, while another is evicted': (crowd) => crowd.step(),
            'a key that is rejected': ({ limiter, time }, i, size) => limiter.take(time - (i % (size / 2))),
          },
        });
        for (const [step, cost] of Object.entries(costs))
          expect({ [step]: cost }).toEqual({ [step]: 'flat' });
        s.say('the limiter must not achieve this by dropping keys that are still limited');
        const size = Number(large?.limiter.size);
        expect(size, 'the size of the large limiter').toBeGreaterThanOrEqual(40_000);
        // The number of timed steps varies, and so does the size of a limiter that never evicts.
        expect(size > 40_000, 'whether it still has keys that are no longer limited').toBe(false);
      },
    ),
  );
}

const floodSize = 120_000;

for (const [name, build] of Object.entries(crowds)) {
  it(
    `still limits a key after a flood of other keys (${name})`,
    story('With a cap on the number of keys, a client can reset its own limit by inventing keys.', (s) => {
      s.say('the limit is one request in 120,000 ms; the keys 1 to 120,000 make one each, 1 ms apart');
      let flooded = build(floodSize);
      // Unlike a loop, `growth` stops filling a limiter that scans its keys. The tests above report that.
      growth({
        sizes: [100, floodSize],
        build: (size) => (size === floodSize ? (flooded = build(size)) : build(size)),
        fill: (crowd: KeyStream) => crowd.step(),
        steps: { nothing: () => undefined },
      });
      s.say('key 1 makes a second request');
      expect(flooded.limiter.take(1).allowed, 'the second request’s `allowed`').toBe(false);
    }),
  );
}

/** A window that is always full: with each ms one request leaves it, and one enters. */
class FullWindow {
  time = 0;
  readonly limiter: Limiter<string>;
  constructor(limit: number) {
    this.limiter = createWindow({ limit, perMs: limit, now: () => this.time });
  }
  step() {
    this.time++;
    this.limiter.take('ann');
  }
}

it(
  'takes constant time in a window of 40,000 requests',
  { tags: ['edge'] },
  story(
    'The customers with the highest limits send the most requests. They must not have the highest latency.',
    (s) => {
      s.say('fill small windows with 100 requests, and a large one with 40,000, one each ms');
      s.say('time each operation in the small and the large ones, alternately, and compare');
      const costs = growth({
        build: (size) => new FullWindow(size),
        fill: (busy: FullWindow) => busy.step(),
        steps: {
          'one that is allowed': (busy) => busy.step(),
          'one that is rejected': ({ limiter }) => limiter.take('ann'),
        },
      });
      for (const [step, cost] of Object.entries(costs)) expect({ [step]: cost }).toEqual({ [step]: 'flat' });
    },
  ),
);
