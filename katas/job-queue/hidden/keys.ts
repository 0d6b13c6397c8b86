import { expect, it } from 'vitest';
import { day, inLab, some } from './lab';
import { similarNames } from './similar-names';

it(
  'has one job for one key, however often it is put: waiting, taken, or long finished',
  inLab('The answer was lost, so the shop asks again. The customer wants one invoice.', (lab) => {
    const id = lab.put('invoice', { key: 'order 7' });
    expect(lab.put('invoice', { key: 'order 7' })).toBe(id);
    const task = some(lab.take());
    expect(lab.put('invoice', { key: 'order 7' })).toBe(id);
    expect(lab.take()).toBe(null);
    lab.tell('finish', task);
    expect(lab.put('invoice', { key: 'order 7' })).toBe(id);
    expect(lab.take()).toBe(null);
  }),
);

it(
  "tells keys apart, '__proto__' and the empty text too, and jobs without a key are never the same",
  inLab('Two coffees are two coffees, unless somebody says otherwise.', (lab) => {
    const keys = ['', '__proto__', 'constructor', 'undefined'];
    const ids = keys.map((key) => lab.put('a', { key }));
    ids.push(lab.put('a'), lab.put('a'));
    expect(new Set(ids).size).toBe(6);
    expect(keys.map((key) => lab.put('a', { key }))).toEqual(ids.slice(0, 4));
    expect(lab.takeAll()).toHaveLength(6);
  }),
);

it(
  'treats keys as different if they differ only in case, spaces, leading zeros or Unicode form',
  inLab('An idempotency key is opaque. If two keys are merged, the second job is silently lost.', (lab) => {
    const ids = similarNames.map((key) => lab.put(key, { key }));
    expect(new Set(ids).size, 'the number of different ids').toBe(similarNames.length);
    expect(similarNames.map((key) => lab.put('a retry', { key }))).toEqual(ids);
    expect(lab.takeAll()).toEqual(similarNames);
  }),
);

it(
  'remembers the key of a finished job after ten years and 120 other keys',
  inLab('A client may retry at any time. A queue that has dropped the key runs the job twice.', (lab) => {
    const id = lab.put('invoice', { key: 'order 0' });
    lab.tell('finish', some(lab.take()));
    const others = Array.from({ length: 120 }, (_, i) => ({
      op: 'put' as const,
      job: i,
      key: `order ${i + 1}`,
    }));
    lab.suspend(3_650 * day);
    lab.askAll(others);
    expect(lab.put('invoice', { key: 'order 0' })).toBe(id);
  }),
);

it(
  'finishes one job and keeps another with the same payload',
  inLab('Two equal orders are two jobs. Only the id says which one is done.', (lab) => {
    lab.put('coffee');
    const id = lab.put('coffee');
    expect(lab.tell('finish', some(lab.take()))).toBe(true);
    expect(lab.take()).toMatchObject({ id, job: 'coffee' });
  }),
);
