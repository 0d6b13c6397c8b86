import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runEventLoop } from './core/event-loop.ts';
import { anyDesign, anyFaults, anyTypicalDesign } from './design-fixture.ts';
import { buildResult } from './metrics/build-result.ts';
import {
  checkDesign,
  faultSchema,
  simulate,
  type Design,
  type ComponentFault,
  type SimulationResult,
} from '../index.ts';

/** Traffic and faults last for this long. */
const busyMs = 1_000;

/** The paths and values of all numbers in a result that are negative, infinite or NaN. */
function invalidNumbers(value: unknown, path = ''): string[] {
  if (typeof value === 'number') return value >= 0 && value < Infinity ? [] : [`${path} = ${String(value)}`];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => invalidNumbers(inner, `${path}.${key}`));
}

function expectConsistent(result: SimulationResult): void {
  expect(invalidNumbers(result)).toEqual([]);
  const failed = result.failures.reduce((sum, { count }) => sum + count, 0);
  expect(result.good + failed).toBe(result.sent);
  const { acknowledged, stored, pending, deadLetters, lost } = result.data;
  expect(stored + pending + deadLetters + lost).toBe(acknowledged);
}

/** Stops the traffic and lets the design run dry. Returns the number of acknowledged writes. */
function expectToDrain(design: Design, faults: readonly ComponentFault[]): number {
  const quiet = { ...faultSchema.parse({ does: 'surge', times: 0, atMs: busyMs }), forMs: Infinity };
  const settings = { load: 1, seed: 1, ms: 1e11, warmUpMs: 0, own: {}, moments: 1, watch: undefined };
  const recorder = runEventLoop(design, { ...settings, faults: [...faults, quiet], maxEvents: 100_000 });
  const result = buildResult(design, recorder, { load: 1, faults, prices: {} });
  expectConsistent(result);
  if (recorder.aborted) return 0;
  expect(result.data.pending).toBe(0);
  expect(recorder.data.writes.inUse).toBe(0);
  for (const { id, metrics, instances } of recorder.sim.components) {
    const held = instances.reduce((sum, one) => sum + one.inFlight + one.unanswered + one.delayed, 0);
    expect([id, held, metrics.backlog.value, metrics.slots.value]).toEqual([id, 0, 0, 0]);
  }
  return result.data.acknowledged;
}

test.each([
  ['any design', anyDesign],
  ['typical designs', anyTypicalDesign.map((parts) => ({ parts }))],
])(
  'every acknowledged write is stored, in flight or counted as lost, and nothing stays in flight: %s',
  (_, designs) => {
    let writes = 0;
    fc.assert(
      fc.property(designs, anyFaults(busyMs), (raw, faults) => {
        const design = checkDesign(raw, 'any design');
        expectConsistent(
          simulate(design, { seconds: busyMs / 2_000, faults, moments: 4, maxEvents: 100_000 }),
        );
        writes += expectToDrain(design, faults);
      }),
      { numRuns: 50, seed: 1, endOnFailure: true },
    );
    expect(writes).toBeGreaterThan(500);
  },
);

const capacities = {
  app: ['instances', 'cores', 'slots', 'queue'],
  cache: ['nodes', 'entries', 'cores'],
  store: ['shards', 'replicas', 'cores', 'slots'],
  jobs: ['workers'],
  door: ['perSecond', 'burst'],
};

test('more capacity never makes a stable design fail', () => {
  const settings = Object.entries(capacities).flatMap(([id, names]) =>
    names.map((name) => [id, name] as const),
  );
  let compared = 0;
  fc.assert(
    fc.property(
      anyTypicalDesign,
      fc.subarray(settings, { minLength: 1 }),
      fc.integer({ min: 2, max: 4 }),
      (parts, raised, factor) => {
        // A design at the very edge of its objective can cross it by chance, so the first must have some headroom.
        const design = checkDesign({ parts, objective: { p99Ms: 120, errors: 0.002 } }, 'a design');
        if (!simulate(design, { seconds: 2 }).met) return;
        const larger = structuredClone(design.parts) as Record<string, Record<string, unknown>>;
        for (const [id, name] of raised)
          Object.assign(larger[id] ?? {}, { [name]: Number(larger[id]?.[name]) * factor });
        const objective = { p99Ms: 150, errors: 0.01 };
        expect(
          simulate(checkDesign({ parts: larger, objective }, 'a larger design'), { seconds: 2 }).missed,
        ).toEqual([]);
        compared += 1;
      },
    ),
    { numRuns: 30, seed: 1, endOnFailure: true },
  );
  expect(compared).toBeGreaterThan(10);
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
    expectToDrain(design, design.faults);
  }
});
