import { expect, test } from 'vitest';
import { random } from 'lockstep/kit';
import {
  capacity,
  simulate,
  initialDelayS,
  maxDelayS,
  outageS,
  rejectionCost,
  acceptedRequests,
  type State,
} from './model.ts';

const initial: State = { clients: 10_000, pause: 'fixed', jitter: 0 };
const recoveryS = (overrides: Partial<State>) => simulate({ ...initial, ...overrides }).recoveryS;

test('without jitter, a large herd of clients is rejected forever under either backoff policy', () => {
  for (const pause of ['fixed', 'doubled'] as const) {
    expect(recoveryS({ pause })).toBe(Infinity);
    expect(recoveryS({ pause, clients: 2_000 })).toBeLessThan(Infinity);
  }
});

test('with jitter, a fixed delay is faster for few clients and never recovers for many', () => {
  expect(recoveryS({ jitter: 10 })).toBeCloseTo(13, 0);
  for (const jitter of [10, 50, 100]) {
    for (const clients of [1_000, 10_000])
      expect(recoveryS({ jitter, clients })).toBeLessThan(recoveryS({ jitter, clients, pause: 'doubled' }));
    expect(recoveryS({ jitter, clients: 50_000 })).toBe(Infinity);
    expect(recoveryS({ jitter, clients: 100_000, pause: 'doubled' })).toBeLessThan(240);
  }
  expect(recoveryS({ jitter: 50, clients: 50_000, pause: 'doubled' })).toBeCloseTo(61, 0);
});

test('every client connects once, and connections per tick never exceed the capacity', () => {
  const { ticks } = simulate({ ...initial, jitter: 30, clients: 20_000 });
  expect(ticks.at(-1)?.connected).toBeCloseTo(20_000, -1);
  for (const [now, { connected }] of ticks.entries())
    expect(connected - (ticks[now - 1]?.connected ?? 0)).toBeLessThanOrEqual(capacity);
});

test('the fluid model recovers at the same time as a simulation of individual clients', () => {
  for (const overrides of [
    { clients: 2_000, jitter: 100 },
    { clients: 5_000, jitter: 50 },
    { clients: 2_000, jitter: 0, pause: 'doubled' },
    { clients: 20_000, jitter: 50, pause: 'doubled' },
  ] as const) {
    const state = { ...initial, ...overrides };
    const seconds = simulateClients(state);
    expect(Math.abs(recoveryS(overrides) / seconds - 1), JSON.stringify(state)).toBeLessThan(0.15);
  }
});

/**
 * Simulates each client separately. Returns the seconds from the end of the outage until the last one
 * connects.
 */
function simulateClients({ clients, pause, jitter }: State): number {
  const rng = random(1);
  const due = new Map([[0, Array.from({ length: clients }, () => 0)]]); // by tick: each client's rejection count
  let remaining = clients;
  for (let now = 0; ; now += 1) {
    const requests = rng.shuffle(due.get(now) ?? []);
    const accepted = now < outageS * 10 ? 0 : Math.round(acceptedRequests(requests.length));
    remaining -= accepted;
    if (remaining === 0) return now / 10 - outageS;
    for (const rejections of requests.slice(accepted)) {
      const mean =
        10 * (pause === 'fixed' ? initialDelayS : Math.min(maxDelayS, initialDelayS * 2 ** rejections));
      const wait = Math.max(1, Math.round(mean * (1 + (jitter / 100) * (2 * rng.float() - 1))));
      const then = due.get(now + wait) ?? [];
      then.push(rejections + 1);
      due.set(now + wait, then);
    }
  }
}

test('rejections are cheap, but enough of them use up the whole capacity', () => {
  expect(acceptedRequests(capacity)).toBe(capacity);
  expect(acceptedRequests(capacity / rejectionCost)).toBe(0);
});
