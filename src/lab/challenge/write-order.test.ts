import { expect, it } from 'vitest';
import { checkDesign } from '../model/check-design.ts';
import { challengeFileSchema, type Challenge } from './schema.ts';
import { findOrderViolations } from './write-order.ts';

const components = challengeFileSchema.shape.components.parse({
  store: { kind: 'database' },
  worker: { kind: 'service', after: ['store'] },
  cache: { kind: 'cache', after: ['store'] },
});
const store = { to: 'store' };
const worker = { to: 'worker' };
const cache = { to: 'cache' };
const fallback = { when: 'fallback' };

it.each<[string, object[], string[]]>([
  ['in order', [store, worker, cache], []],
  ['reversed', [worker, cache, store], ['worker', 'cache']],
  ['a queue first', [{ to: 'tasks' }, store], ['worker']],
  ['a queue afterwards', [store, { to: 'tasks' }], []],
  ['stored behind a queue', [{ to: 'writes' }, worker], ['worker']],
  ['in parallel', [store, { ...worker, parallel: true }], ['worker']],
  ['stored optionally', [{ ...store, optional: true }, worker], ['worker']],
  ['stored without the payload', [{ ...store, metadataOnly: true }, worker], ['worker']],
  ['as the store’s fallback', [store, { ...worker, ...fallback }], ['worker']],
  ['after a fallback that does not store', [store, { to: 'writes', ...fallback }, worker], ['worker']],
  ['after a fallback that stores', [store, { ...store, ...fallback }, worker], []],
  ['only reads come first', [{ ...cache, when: 'read' }, { ...store, when: 'miss' }, store], []],
  ['before and after', [worker, cache, store, worker, cache], ['worker']],
])('%s', (_, calls, early) => {
  const parts = {
    users: { kind: 'clients', operations: { put: { type: 'write', perSecond: 1, kb: 1 } }, calls },
    store: { kind: 'database' },
    worker: { kind: 'service' },
    cache: { kind: 'cache' },
    tasks: { kind: 'queue', calls: [worker] },
    writes: { kind: 'queue', calls: [store] },
  };
  const violations = findOrderViolations({ components } as Challenge, checkDesign({ parts }, 'a design'));
  expect(violations.map(({ part }) => part)).toEqual(early);
});
