import fc from 'fast-check';
import { expect, test } from 'vitest';
import { anyDesign } from './design-fixture.ts';
import { checkDesign, simulate, type Design, type SimulationResult } from '../index.ts';

const requests = 300;

/** The paths and values of all numbers in a result that are negative, infinite or NaN. */
function invalidNumbers(value: unknown, path = ''): string[] {
  if (typeof value === 'number') return value >= 0 && value < Infinity ? [] : [`${path} = ${String(value)}`];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => invalidNumbers(inner, `${path}.${key}`));
}

/** The time in which `requests` arrive, even if a fault lasts longer. */
function secondsOf({ parts }: Design): number {
  const rates = Object.values(parts).map((part) => (part.kind === 'clients' ? part.perSecond : 0));
  return requests / rates.reduce((sum, rate) => sum + rate, 0);
}

function expectConsistent(result: SimulationResult): void {
  expect(invalidNumbers(result)).toEqual([]);
  const failed = result.failures.reduce((sum, { count }) => sum + count, 0);
  expect(result.good + failed).toBe(result.sent);
}

test('requests are conserved and every number is valid, for any design and faults', () => {
  fc.assert(
    fc.property(anyDesign, (raw) => {
      const design = checkDesign(raw, 'any design');
      expectConsistent(simulate(design, { seconds: secondsOf(design) }));
    }),
    { numRuns: 50, seed: 1 },
  );
});

const overloaded = {
  clients: {
    kind: 'clients',
    perSecond: 500,
    writes: 0.3,
    keys: 1_000,
    calls: [{ to: 'site' }, { to: 'jobs' }],
  },
  site: { kind: 'service', calls: [{ to: 'cache' }, { to: 'store', when: 'miss', pool: 4 }] },
  cache: { kind: 'cache', ms: 2, entries: 100 },
  jobs: { kind: 'queue', workers: 2, ms: 20, calls: [{ to: 'store', pool: 1 }] },
  store: { kind: 'database', replicas: 1, readMs: 10, writeMs: 20 },
};
const faultKinds = [
  { does: 'die' },
  { does: 'vanish' },
  { does: 'slow', times: 9 },
  { does: 'err', share: 0.5 },
];
const faults = [
  ...['site', 'cache', 'jobs', 'store'].flatMap((part) => faultKinds.map((kind) => ({ ...kind, part }))),
  { does: 'surge', part: 'jobs', times: 50 },
];

test.each(faults)('the same holds under a backlog, when any fault overlaps $does of $part', (first) => {
  for (const second of faults) {
    const both = [first, second].map((fault, index) => ({ ...fault, atMs: 300 + 100 * index, forMs: 200 }));
    const design = checkDesign({ parts: overloaded, faults: both }, 'a full design');
    expectConsistent(simulate(design, { seconds: 1 }));
  }
});
