import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { newGlobals } from './globals-fixture.ts';

afterEach(() => vi.unstubAllEnvs());

/** The real `Date` names its zone in the computer's language. */
function withEnglishZoneName(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withEnglishZoneName);
  if (typeof value !== 'string') return value;
  return value.replace(/\(.+\)$/, '(Coordinated Universal Time)');
}

/** Expects from the handlers' `Date` in Los Angeles what the real one gives in UTC. */
function expectAsInUtc(use: (date: DateConstructor) => unknown): void {
  vi.stubEnv('TZ', 'UTC');
  const expected = withEnglishZoneName(use(Date));
  vi.stubEnv('TZ', 'America/Los_Angeles');
  expect(new Date(0).getHours()).toBe(16);
  expect(use(newGlobals().Date)).toEqual(expected);
}

const times = [...fc.sample(fc.integer({ min: -3e13, max: 3e14 }), { seed: 1, numRuns: 50 }), NaN];
const methods = Object.getOwnPropertyNames(Date.prototype).filter((name) => /^(get|set|to)/.test(name));

/** Handlers have no type for the first, and the sandbox removes the second. */
const unsupported = ['setYear', 'toTemporalInstant'];

test.for(methods.filter((name) => !unsupported.includes(name)))('`%s` works in UTC', (name) => {
  const args = name.startsWith('toLocale') ? ['en-GB'] : [7, 3];
  expectAsInUtc((Date) =>
    times.map((time) => {
      const date = new Date(name === 'toISOString' ? time || 0 : time);
      return [Reflect.apply(Reflect.get(date, name), date, args), date.getTime()];
    }),
  );
});

test.for<unknown[]>([
  [2026, 0],
  [2026, 11, 32, 1, 2, 3, 4],
  [99, 0, 1],
  [undefined],
  [null],
  [new Date(1_234)],
  [['2026-01-15T01:00']],
])('`new Date(%j, %j, …)` works in UTC', (args) => {
  expectAsInUtc((Date) => new Date(...(args as [number])).getTime());
});

const texts = `2026|2026-02|2026-02-01|2026-2-1|2026/02/01|2026-02-30|0026-02-01|+012026-02-01|-000001-02-01T00:00:00Z
2026-02-01T00:30|2026-02-01 00:30:15|2026-02-01T00:30:15.1|2026-02-01T00:30:15.123456Z|2026-02-01T24:00:00
2026-02-01T00:30:00+05:30|2026-02-01T00:30-0800|2026-02-01 00:30:00 +01|2026-02-01 00:30 UTC|2026-02-01Z
2/1/2026|02-01-2026|2/1/2026, 12:30:00 AM|2/1/2026, 12:30 PM|2/1/2026 1:30:00 pm|February 1, 2026|Feb 2026|Sept. 3, 2026
1 February 2026 10:00|01-Feb-2026|Sun, 01 Feb 2026 00:30:00 GMT|Sunday, February 1, 2026|1 Feb 2026 00:30 PST
Sun Feb 01 2026 00:30:00 GMT+1300 (New Zealand Daylight Time)|Feb 1 2026 00:30 GMT-8| 2026-02-01 
|soon|2026-13-01|2026-00-01|2026-02-32|2026-02-01T25:00|2026-02-01T00:60|20260201|1769904000000|31/1/2026|+275761-01-01`;

test.for(texts.split(/[|\n]/))('“%s” is parsed as in UTC', (text) => {
  expectAsInUtc((Date) => [Date.parse(text), new Date(text).getTime()]);
});

test('no ordinary way leads to the computer’s clock or zone', () => {
  vi.stubEnv('TZ', 'America/Los_Angeles');
  const { Date, Intl, structuredClone } = newGlobals() as typeof globalThis;
  const now = 'Sun Feb 01 2026 02:00:00 GMT+0000 (Coordinated Universal Time)';
  const copy = structuredClone({ map: new Map([[1, [new Date()]]]), set: new Set([new Date()]) });
  class Day extends Date {}
  const dates = [copy.map.get(1)?.[0], ...copy.set, structuredClone(new Date()), new Day()] as Date[];
  for (const date of dates) {
    expect(date).toBeInstanceOf(Date);
    expect(String(date)).toBe(now);
    expect(String(Reflect.construct(date.constructor, []))).toBe(now);
  }
  expect(Date()).toBe(now);
  expect(new Date().toLocaleString()).toBe('2/1/2026, 2:00:00 AM');
  expect(new Date().toLocaleString('default', { month: 'long' })).toBe('February');
  expect(Intl.DateTimeFormat().format()).toBe('2/1/2026');
  expect(new Intl.DateTimeFormat('en', { month: 'long' }).formatToParts()).toEqual([
    { type: 'month', value: 'February' },
  ]);
  expect(new Intl.DateTimeFormat().resolvedOptions()).toMatchObject({ locale: 'en-US', timeZone: 'UTC' });
});

test('a zone or a locale that is given applies', () => {
  const { Date, Intl } = newGlobals() as typeof globalThis;
  const inNewYork = { timeZone: 'America/New_York' };
  expect(new Date().toLocaleDateString('de', inNewYork)).toBe('31.1.2026');
  expect(new Intl.DateTimeFormat('de', inNewYork).format()).toBe('31.1.2026');
  expect(new Intl.NumberFormat('de').format(1_234.5)).toBe('1.234,5');
});
