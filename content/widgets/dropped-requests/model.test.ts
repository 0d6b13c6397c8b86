import { expect, test } from 'vitest';
import { knobs, simulate, summarise, type State } from './model.ts';

const initial: State = { rate: 150, servers: 1, places: 2, lastMs: 10, policy: 'round-robin' };
const summaryFor = (overrides: Partial<State>): string => summarise(simulate({ ...initial, ...overrides }));

test('a longer queue adds latency and still drops requests; a second server does neither', () => {
  expect(summaryFor({})).toMatch(/Of 45 requests, 13 are dropped.* 30\sms at most/);
  expect(summaryFor({ places: 8 })).toMatch(/ 7 are dropped.* 90\sms at most/);
  expect(summaryFor({ servers: 2 })).toMatch(/none is dropped.* 10\sms at most/);
});

test('without a queue, identical servers drop requests only above their capacity', () => {
  for (const rate of knobs.rate.steps)
    for (const servers of knobs.servers.steps)
      expect(simulate({ ...initial, rate, servers, places: 0 }).dropped.length > 0).toBe(
        rate > servers * 100,
      );
});

test.for([
  { policy: 'round-robin', atSlow: 8, lost: 7 },
  { policy: 'connections', atSlow: 5, lost: 0 },
  { policy: 'latency', atSlow: 1, lost: 0 },
] as const)(
  'with the $policy policy, a slow server serves $atSlow requests and drops $lost',
  ({ policy, atSlow, lost }) => {
    const { served, dropped } = simulate({ ...initial, servers: 3, lastMs: 50, policy });
    expect([served[2]?.length, dropped.length]).toEqual([atSlow, lost]);
  },
);

test('with the latency policy, the slow server is used again when the others cannot keep up', () => {
  const { served } = simulate({ ...initial, servers: 3, lastMs: 50, policy: 'latency', rate: 250 });
  expect(served[2]?.length).toBeGreaterThan(1);
});
