import { expect, test } from 'vitest';
import { applyPrices, checkDesign, priceNames, simulate } from '../index.ts';

const parts = {
  people: { kind: 'clients', writes: 0.2, keys: 1_000, calls: [{ to: 'cdn' }, { to: 'files' }] },
  authors: {
    kind: 'clients',
    keys: 1_000,
    operations: { post: { type: 'write', perSecond: 1, kb: 1 } },
    calls: [{ to: 'posts' }],
  },
  cdn: { kind: 'cdn', calls: [{ to: 'balancer' }] },
  balancer: { kind: 'balancer', calls: [{ to: 'site' }] },
  site: { kind: 'service', instances: 3, calls: [{ to: 'cache' }, { to: 'store' }, { to: 'jobs' }] },
  cache: { kind: 'cache', nodes: 2 },
  store: { kind: 'database', shards: 2, replicas: 1 },
  posts: { kind: 'database', replicas: 1, zones: 2, calls: [{ to: 'large' }, { to: 'mail' }] },
  large: { kind: 'cache', entries: 2_000_000 },
  mail: { kind: 'external' },
  jobs: { kind: 'queue' },
  files: { kind: 'object-store' },
};
const design = checkDesign({ parts }, 'all that costs');
const requests = 3_000;
const run = simulate(design, { requests });

test('machines cost their list price each', () => {
  expect(run.parts).toMatchObject({
    site: { cost: 3 * 60 },
    cache: { cost: 2 * 160 },
    store: { cost: 4 * 246 },
  });
});

test('an object store charges reads and writes separately', () => {
  const millions = (100 * 730 * 3_600) / 1e6;
  const { files } = applyPrices(design, run.parts, { objectsPerGb: 0, egressPerGb: 0 }).parts;
  expect((files?.cost ?? 0) / (millions * (0.8 * 0.4 + 0.2 * 5))).toBeCloseTo(1, 1);
});

test('the traffic of a cache is free, unless it is given a price', () => {
  const measured = { cache: { ...run.parts['cache'], perSecond: 100, kb: 10 } } as typeof run.parts;
  expect(applyPrices(design, measured, {}).cost).toBe(2 * 160);
  // 1 MB/s for 730 hours.
  expect(applyPrices(design, measured, { cachePerGb: 1 }).cost).toBeCloseTo(2 * 160 + 2_628);
});

const listed = priceNames.filter((name) => name !== 'cachePerGb');

test.each(listed)('the price `%s` affects the cost, with or without a new run', (name) => {
  const prices = { [name]: 0 };
  const { cost } = applyPrices(design, run.parts, prices);
  expect(cost).toBeLessThan(run.cost);
  expect(cost).toBe(simulate(design, { requests, prices }).cost);
});
