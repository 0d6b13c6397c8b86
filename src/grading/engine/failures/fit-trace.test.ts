import { expect, it } from 'vitest';
import { readTrace } from '../../../figures/timeline/read-trace.ts';
import { snapshot } from '../../../figures/timeline/snapshot.ts';
import { formatTrace, nodeNames, schedules, simulate, type Trace } from '../../../kit/index.ts';
import { raft } from '../../../kit/sim/protocols-fixture/raft.ts';
import { storedValues } from '../../../kit/sim/stored-values.ts';
import { createDetailsReader } from './failure-details.ts';
import { fitTrace } from './fit-trace.ts';

const draw = schedules({ clusters: [nodeNames(5)], until: 5_000, pace: 300 });
const traceOf = (seed: number) => simulate(raft, draw(seed), { trace: true }).trace as Trace;

const finalState = (trace: Trace) =>
  snapshot(trace, trace.events.length - 1).map(({ id, is, state, timers }) => ({
    timers,
    is,
    state,
    stored: storedValues(trace.events, id, trace.events.length - 1),
  }));

it('leaves a trace that fits unchanged', () => {
  expect(fitTrace(traceOf(1), Infinity)).toBe(JSON.stringify(traceOf(1)));
});

it('keeps the end of a long trace, with the state, timers and storage of every node', () => {
  for (let seed = 1; seed <= 10; seed++) {
    const whole = traceOf(seed);
    const text = fitTrace(whole, 16_000) ?? '';
    const tail = readTrace(text) as Trace;
    expect(text.length).toBeLessThanOrEqual(16_000);
    expect(tail.completeFrom).toBeGreaterThan(0);
    expect(formatTrace(tail).slice(-20)).toEqual(formatTrace(whole).slice(-20));
    expect(finalState(tail)).toEqual(finalState(whole));
  }
});

it('keeps a pending timer that was set before the cut', () => {
  const whole = simulate(raft, { seed: 1, nodes: nodeNames(3), until: 5_000 }, { trace: true })
    .trace as Trace;
  const first = whole.events.findIndex(({ kind }) => kind === 'state');
  const events = whole.events.with(first, {
    at: 0,
    node: 'n1',
    kind: 'set-timer',
    name: 'daily',
    ms: 86_400_000,
  });
  const tail = readTrace(fitTrace({ ...whole, events }, 16_000) ?? '') as Trace;
  expect(tail.completeFrom).toBeGreaterThan(0);
  expect(finalState(tail)[0]?.timers).toContainEqual({ name: 'daily', setAt: 0, ms: 86_400_000 });
});

it('keeps the end of a trace whose whole text would exceed the longest string', () => {
  const whole = traceOf(1);
  const message = { value: 'x'.repeat(1_000_000) };
  const large = Array.from({ length: 1_000 }, () => ({ at: 0, node: 'n1', kind: 'send', to: 'n2', message }));
  const end = Array.from({ length: 1_000 }, (_, at) => ({ at, node: 'n1', kind: 'sync' }));
  const text = fitTrace({ ...whole, events: [...large, ...end] }, 16_000) ?? '{}';
  expect((JSON.parse(text) as Trace).events.at(-1)).toEqual(end.at(-1));
});

it('omits a value that is not an object, is not serialisable, or is too large and not a trace', () => {
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;
  const huge = { events: Array.from({ length: 5_000 }, (_, at) => ({ at, kind: 'start' })) };
  for (const trace of ['{}', null, cycle, { big: 1n }, huge, { text: 'x'.repeat(20_000) }])
    expect(fitTrace(trace, 16_000)).toBe(undefined);
});

it('gives each of many failures a trace, and keeps their total small', () => {
  const trace = traceOf(1);
  const detailsOf = createDetailsReader();
  const sizes = Array.from({ length: 30 }, () => detailsOf({ trace }).trace?.length ?? 0);
  expect(Math.min(...sizes)).toBeGreaterThan(5_000);
  expect(sizes.reduce((total, size) => total + size)).toBeLessThan(1_100_000);
});
