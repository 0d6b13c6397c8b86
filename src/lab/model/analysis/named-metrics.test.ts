import { expect, test } from 'vitest';
import { measureRun } from '../../engine/figure-api.ts';
import { checkDesign } from '../check-design.ts';
import { readMetric } from './named-metrics.ts';

const design = checkDesign(
  {
    objective: { p99Ms: 100, errors: 0.01 },
    parts: {
      users: { kind: 'clients', writes: 0.5, calls: [{ to: 'shop' }] },
      shop: { kind: 'service', title: 'Shop', instances: 2, calls: [{ to: 'orders' }, { to: 'mail' }] },
      orders: { kind: 'database', title: 'Orders', replicas: 1 },
      mail: { kind: 'queue', title: 'Mail' },
    },
  },
  'a shop',
);
const run = measureRun({ design, load: 1 });

test.each([
  ['answered in time', 'goodput', run.goodput],
  ['failed', 'error rate', run.errors],
  ['a month', 'monthly cost', run.cost],
  ['Shop: gets', 'Shop: request rate', run.parts.shop?.perSecond],
  ['Shop: busy', 'Shop: utilisation', run.parts.shop?.busy],
  ['Shop: busiest', 'Shop: max utilisation', run.parts.shop?.busiest],
  ['Shop: waiting', 'Shop: queue length', run.parts.shop?.queue],
  ['Shop: longest queue', 'Shop: max queue length', run.parts.shop?.longestQueue],
  ['Shop: answers within', 'Shop: p99 latency', run.parts.shop?.tookMs.p99],
  ['Mail: done within', 'Mail: p99 message delay', run.parts.mail?.queuedMs?.p99],
  ['Orders: replicas are behind', 'Orders: p99 replication lag', run.parts.orders?.lagMs?.p99],
  ['Shop: work for nobody', 'Shop: wasted work', run.parts.shop?.wasted],
  ['Shop: costs', 'Shop: monthly cost', run.parts.shop?.cost],
])('`%s` is an alias of `%s`', (alias, label, value) => {
  expect(value).toBeTypeOf('number');
  expect(readMetric(design, run, label)).toBe(value);
  expect(readMetric(design, run, alias)).toBe(value);
});

test('an unknown metric or component has no value', () => {
  expect(readMetric(design, run, 'Shop: temperature')).toBeUndefined();
  expect(readMetric(design, run, 'Till: utilisation')).toBeUndefined();
});
