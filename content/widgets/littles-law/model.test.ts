import { expect, test } from 'vitest';
import { seededRandom } from 'lockstep/figures/parts/random.ts';
import { erlangC, steadyState, type State } from './model.ts';
import { describeCurve, explainUnboundedQueue } from './summary.ts';

const station: State = { rate: 50, serviceMs: 10, workers: 1, varies: 'both' };

test('a 10 ms worker responds in 20 to 1,000 ms at 50 to 99 % utilisation, and has unbounded latency at 100 %', () => {
  const ms = (rate: number) => Math.round(steadyState({ ...station, rate }).responseTime * 1000);
  expect([50, 80, 90, 95, 99].map(ms)).toEqual([20, 50, 100, 200, 1000]);
  expect(steadyState({ ...station, rate: 100 }).responseTime).toBe(Infinity);
});

test('L = λ W holds, and every request in the system is either waiting or in service', () => {
  for (const varies of ['both', 'arrivals', 'nothing'] as const) {
    const { inSystem, responseTime, waitTime, inService } = steadyState({
      rate: 200,
      serviceMs: 400,
      workers: 100,
      varies,
    });
    expect(inSystem).toBeCloseTo(200 * responseTime);
    expect(inSystem - 200 * waitTime).toBeCloseTo(inService);
    expect(inService).toBeCloseTo(80);
  }
});

test('constant service times halve the wait, and regular arrivals then remove it', () => {
  const wait = (varies: State['varies']) => steadyState({ ...station, rate: 90, varies }).waitTime;
  expect(wait('arrivals')).toBeCloseTo(wait('both') / 2);
  expect(wait('nothing')).toBe(0);
  expect(steadyState({ ...station, rate: 100, varies: 'nothing' }).responseTime).toBeCloseTo(0.01);
});

test('at exactly 100 % utilisation the queue is unbounded, and the summary attributes it to randomness', () => {
  for (const [rate, serviceMs, workers] of [
    [100, 10, 1],
    [70, 100, 7],
    [300, 10, 3],
    [700, 20, 14],
  ] as const)
    expect(steadyState({ rate, serviceMs, workers, varies: 'both' }).responseTime, `${workers} workers`).toBe(
      Infinity,
    );
  expect(explainUnboundedQueue({ ...station, rate: 100 })).toContain('because of random variation');
  expect(explainUnboundedQueue({ ...station, rate: 101 })).toContain('only 100 can be served');
  expect(describeCurve({ ...station, varies: 'nothing' })).not.toContain('rises');
});

test('at 100 % utilisation, a simulated queue grows with the square root of time', () => {
  const waitAfter = (arrivals: number) => {
    let sum = 0;
    for (let run = 0; run < 200; run += 1) {
      const random = seededRandom(run);
      let wait = 0;
      for (let count = 0; count < arrivals; count += 1)
        wait = Math.max(0, wait + Math.log(1 - random()) - Math.log(1 - random()));
      sum += wait;
    }
    return sum / 200;
  };
  expect(waitAfter(4000) / waitAfter(250)).toBeGreaterThan(2.5);
});

test('Erlang C matches the probability of waiting in a simulation of three workers', () => {
  const random = seededRandom(4);
  const draw = (mean: number) => -mean * Math.log(1 - random());
  const free = [0, 0, 0];
  let now = 0;
  let waited = 0;
  for (let count = 0; count < 200_000; count += 1) {
    now += draw(1);
    const first = free.indexOf(Math.min(...free));
    if ((free[first] ?? 0) > now) waited += 1;
    free[first] = Math.max(now, free[first] ?? 0) + draw(2.4);
  }
  expect(waited / 200_000).toBeCloseTo(erlangC(3, 2.4), 2);
});
