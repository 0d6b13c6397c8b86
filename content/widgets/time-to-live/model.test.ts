import { expect, test } from 'vitest';
import { seededRandom } from 'lockstep/figures/parts/random.ts';
import { stampedeSize, hitRatio, staleShare, unchangedReloadShare } from './model.ts';

test('ten reads per second with a TTL of one minute give a hit ratio of 99.8 %', () => {
  expect(hitRatio({ rate: 10, ttlS: 60 })).toBeCloseTo(0.998, 3);
  expect(hitRatio({ rate: 10, ttlS: 0 })).toBe(0);
});

test('with a TTL of one hour and a change every five minutes, the entry is stale 92 % of the time', () => {
  expect(staleShare({ ttlS: 3600, changeS: 300 })).toBeCloseTo(0.917, 3);
  expect(staleShare({ ttlS: 0, changeS: 300 })).toBe(0);
});

test('with a TTL of five minutes and hourly changes, 11 of 12 reloads are unnecessary', () => {
  expect(unchangedReloadShare({ rate: 10, ttlS: 300, changeS: 3600 })).toBeCloseTo(11 / 12, 2);
});

test('a stampede is the first read plus all reads during the load: 1,001 in 2 s at 500 per second', () => {
  expect(stampedeSize({ rate: 500, loadS: 2 })).toBe(1001);
  expect(stampedeSize({ rate: 10, loadS: 0.2 })).toBe(3);
  expect(stampedeSize({ rate: 10, loadS: 0 })).toBe(1);
});

test('a rarely read entry has almost always changed by the next load', () => {
  expect(unchangedReloadShare({ rate: 0.0001, ttlS: 60, changeS: 300 })).toBeCloseTo(0.024, 3);
});

test('the formulas match a simulation of random reads and changes', () => {
  const random = seededRandom(11);
  const wait = (mean: number) => -mean * Math.log(1 - random());
  const rate = 0.5;
  const ttlS = 8;
  const changeS = 20;
  let now = 0;
  let overrides = wait(changeS);
  let loaded = -Infinity;
  let loadedVersion = 0;
  let version = 0;
  let reads = 0;
  let hits = 0;
  let stale = 0;
  let unchanged = 0;
  for (; reads < 500_000; reads += 1) {
    now += wait(1 / rate);
    for (; overrides < now; overrides += wait(changeS)) version += 1;
    if (now - loaded < ttlS) {
      hits += 1;
      if (loadedVersion !== version) stale += 1;
    } else {
      if (loadedVersion === version) unchanged += 1;
      loaded = now;
      loadedVersion = version;
    }
  }
  expect(hits / reads).toBeCloseTo(hitRatio({ rate, ttlS }), 2);
  expect(stale / hits).toBeCloseTo(staleShare({ ttlS, changeS }), 2);
  expect(unchanged / (reads - hits)).toBeCloseTo(unchangedReloadShare({ rate, ttlS, changeS }), 2);
});
