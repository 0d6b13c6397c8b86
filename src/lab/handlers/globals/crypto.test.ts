import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { newGlobals } from './globals-fixture.ts';

const { crypto: simulated, hashString } = newGlobals();
const bytes = new TextEncoder().encode('naïve '.repeat(100));

test.for(['SHA-1', 'SHA-256', 'sha-384', { name: 'SHA-512' }])(
  'a digest with %j is the real one',
  async (name) => {
    for (const data of [bytes, bytes.buffer, new DataView(bytes.buffer, 3, 10), new Uint16Array(0)]) {
      const digest = new Uint8Array(await simulated.subtle.digest(name, data));
      expect(digest).toEqual(new Uint8Array(await crypto.subtle.digest(name, data)));
    }
  },
);

test('a digest settles without a turn of the event loop', async () => {
  const first = await Promise.race([simulated.subtle.digest('SHA-256', bytes), Promise.resolve('later')]);
  expect(first).toBeInstanceOf(ArrayBuffer);
});

test('a wrong argument is explained', async () => {
  await expect(simulated.subtle.digest('MD5', bytes)).rejects.toThrow(/no algorithm 'MD5'.*'SHA-256'/);
  await expect(simulated.subtle.digest('SHA-256', 'text')).rejects.toThrow('TextEncoder');
  expect(() => simulated.getRandomValues(new Float64Array(1))).toThrow('an array of integers');
  expect(() => simulated.getRandomValues([0])).toThrow('an array of integers');
  expect(() => hashString(7)).toThrow('needs a string');
});

test.for([
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  BigInt64Array,
  BigUint64Array,
])('`getRandomValues` fills every byte of a $name, and nothing around it', (Integers) => {
  const all = new Uint8Array(4_016);
  const array = new Integers(all.buffer, 8, 4_000 / Integers.BYTES_PER_ELEMENT);
  expect(simulated.getRandomValues(array)).toBe(array);
  expect(new Set([...all.subarray(0, 8), ...all.subarray(-8)])).toEqual(new Set([0]));
  for (let position = 0; position < 8; position += 1) {
    const values = all.filter((_, index) => index % 8 === position);
    expect(new Set(values).size).toBeGreaterThan(200);
  }
});

test.for(['', 'a', 'naïve'])('`hashString(%j)` is the start of its SHA-256', (text) => {
  const start = createHash('sha256').update(text).digest().readBigUInt64BE() >> 11n;
  expect(hashString(text)).toBe(Number(start));
});
