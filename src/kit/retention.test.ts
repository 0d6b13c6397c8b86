import { afterEach, expect, it, vi } from 'vitest';
import { retention, type Track } from './retention.ts';

afterEach(() => vi.unstubAllGlobals());

/** A list of the last ten objects; what comes before them is dropped, or only looks as if it were. */
const lastTen = (drop: (gone: object) => void) => (track: Track<'values' | 'labels'>) => {
  const list: object[] = [];
  for (let i = 0; i < 500; i++) {
    list.push({ value: track('values', { i }) });
    track('labels', { i });
    if (list.length > 10) drop(list.shift() as object);
  }
  return list;
};

it('tells objects that nobody holds from those that something still holds', async () => {
  expect(await retention(lastTen(() => {}))).toEqual({ values: 'collected', labels: 'collected' });
  const statistics: object[] = [];
  const kept = lastTen((gone) => void statistics.push(gone));
  expect(await retention(kept)).toEqual({ values: 'still in memory', labels: 'collected' });
});

it('counts what the returned structure holds, also when it comes by a promise', async () => {
  const fill = async (track: Track<'entries'>) => {
    await Promise.resolve();
    return Array.from({ length: 100 }, (_, i) => track('entries', { i }));
  };
  expect(await retention(fill)).toEqual({ entries: 'still in memory' });
});

it('accuses nobody where the collector is lazy', async () => {
  vi.stubGlobal('ArrayBuffer', Object); // So there is next to no garbage, and no reason to collect.
  const kept: object[] = [];
  expect(await retention((track) => void kept.push(track('values', {})))).toEqual({ values: 'collected' });
});

it('goes on where there is no room for more garbage', async () => {
  let allocations = 0;
  const { ArrayBuffer } = globalThis;
  vi.stubGlobal('ArrayBuffer', function (size: number) {
    if (allocations++ % 2 === 0) throw new RangeError('Array buffer allocation failed');
    return new ArrayBuffer(size);
  });
  expect(await retention(lastTen(() => {}))).toEqual({ values: 'collected', labels: 'collected' });
  expect(allocations).toBeGreaterThan(1);
});
