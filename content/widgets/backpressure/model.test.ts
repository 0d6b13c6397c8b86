import { expect, test } from 'vitest';
import { history, times, type State } from './model.ts';
import { sentence } from './say.ts';

const start: State = { burst: 1500, after: 900, capacity: 1000, bound: 0, patienceS: 10, retries: 0 };
const sum = (state: State, what: 'useful' | 'wasted' | 'refused') =>
  history(state).reduce((total, second) => total + second[what], 0);

test('an overload of 500 requests per second for a minute leaves 30,000 in an unbounded queue', () => {
  expect(history(start)[times.to - 1]?.queue).toBeCloseTo(30_000, -2);
});

test('an unbounded queue has no goodput long after the burst, and with one retry it never recovers', () => {
  expect(history(start)[times.to + 100]?.useful).toBe(0);
  const last = (state: State) => history(state).at(-1);
  expect(last(start)?.useful).toBeCloseTo(1000, 0);
  const again = last({ ...start, retries: 1 });
  expect(again?.useful).toBe(0);
  expect(again?.queue).toBeGreaterThan(60_000);
});

test('a bound below timeout × capacity wastes no work and recovers after the burst', () => {
  for (const retries of [0, 1, 3]) {
    const bounded = { ...start, bound: 5000, retries };
    expect(sum(bounded, 'wasted')).toBe(0);
    expect(history(bounded)[times.to - 1]?.useful).toBeCloseTo(1000);
    expect(history(bounded).at(-1)?.queue).toBeLessThan(100);
  }
});

test('without retries, every request is served, rejected or still queued', () => {
  for (const bound of [0, 100, 20_000]) {
    const state = { ...start, bound };
    const came = 1500 * 60 + 900 * (times.end - 60);
    const waiting = history(state).at(-1)?.queue ?? 0;
    expect(sum(state, 'useful') + sum(state, 'wasted') + sum(state, 'refused') + waiting).toBeCloseTo(
      came,
      3,
    );
  }
});

test('the summary says that the queue drains only if the arrival rate is below capacity', () => {
  const told = (change: Partial<State>) => {
    const state = { ...start, ...change };
    return sentence(history(state), state);
  };
  const slow = { capacity: 500 };
  const queues = history({ ...start, ...slow }).map(({ queue }) => queue);
  expect(queues.at(-1)).toBeCloseTo(1000 * 60 + 400 * (times.end - 60), 0);
  expect(told(slow)).toContain('so the queue only grows');
  expect(told({ ...slow, bound: 20_000 })).toContain('so the queue stays full');
  expect(told({ after: 1000 })).toContain('as many orders arrive as the server handles');
  expect(told({ burst: 3000 })).toContain('takes that long to empty');
  expect(told({ retries: 1 })).toContain('those who gave up try again, and the queue gets no shorter');
});
