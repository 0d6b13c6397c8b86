import { expect, test } from 'vitest';
import { random } from '../../../src/kit/random.ts';
import { capacity, course, firstS, longestS, outageS, refusal, takenOf, type State } from './model.ts';

const start: State = { clients: 10_000, pause: 'fixed', jitter: 0 };
const after = (change: Partial<State>) => course({ ...start, ...change }).overS;

test('without jitter, a large herd of clients is rejected forever under either backoff policy', () => {
  for (const pause of ['fixed', 'doubled'] as const) {
    expect(after({ pause })).toBe(Infinity);
    expect(after({ pause, clients: 2_000 })).toBeLessThan(Infinity);
  }
});

test('with jitter, a fixed delay is faster for few clients and never recovers for many', () => {
  expect(after({ jitter: 10 })).toBeCloseTo(13, 0);
  for (const jitter of [10, 50, 100]) {
    for (const clients of [1_000, 10_000])
      expect(after({ jitter, clients })).toBeLessThan(after({ jitter, clients, pause: 'doubled' }));
    expect(after({ jitter, clients: 50_000 })).toBe(Infinity);
    expect(after({ jitter, clients: 100_000, pause: 'doubled' })).toBeLessThan(240);
  }
  expect(after({ jitter: 50, clients: 50_000, pause: 'doubled' })).toBeCloseTo(61, 0);
});

test('every client connects once, and connections per tick never exceed the capacity', () => {
  const { ticks } = course({ ...start, jitter: 30, clients: 20_000 });
  expect(ticks.at(-1)?.connected).toBeCloseTo(20_000, -1);
  for (const [now, { connected }] of ticks.entries())
    expect(connected - (ticks[now - 1]?.connected ?? 0)).toBeLessThanOrEqual(capacity);
});

test('the fluid model recovers at the same time as a simulation of individual clients', () => {
  for (const change of [
    { clients: 2_000, jitter: 100 },
    { clients: 5_000, jitter: 50 },
    { clients: 2_000, jitter: 0, pause: 'doubled' },
    { clients: 20_000, jitter: 50, pause: 'doubled' },
  ] as const) {
    const state = { ...start, ...change };
    const seconds = oneByOne(state);
    expect(Math.abs(after(change) / seconds - 1), JSON.stringify(state)).toBeLessThan(0.15);
  }
});

/**
 * Simulates each client separately. Returns the seconds from the end of the outage until the last one
 * connects.
 */
function oneByOne({ clients, pause, jitter }: State): number {
  const luck = random(1);
  const due = new Map([[0, Array.from({ length: clients }, () => 0)]]); // by tick: each client's rejection count
  for (let [now, left] = [0, clients]; ; now += 1) {
    const asking = luck.shuffle(due.get(now) ?? []);
    const taken = now < outageS * 10 ? 0 : Math.round(takenOf(asking.length));
    left -= taken;
    if (left === 0) return now / 10 - outageS;
    for (const refusals of asking.slice(taken)) {
      const mean = 10 * (pause === 'fixed' ? firstS : Math.min(longestS, firstS * 2 ** refusals));
      const wait = Math.max(1, Math.round(mean * (1 + (jitter / 100) * (2 * luck.float() - 1))));
      const then = due.get(now + wait) ?? [];
      then.push(refusals + 1);
      due.set(now + wait, then);
    }
  }
}

test('rejections are cheap, but enough of them use up the whole capacity', () => {
  expect(takenOf(capacity)).toBe(capacity);
  expect(takenOf(capacity / refusal)).toBe(0);
});
