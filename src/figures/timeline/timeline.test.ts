import { expect, it } from 'vitest';
import { raft } from '../../kit/sim/protocols-fixture/raft.ts';
import type { Fault } from '../../kit/sim/fault.ts';
import { puppet, type Cluster } from '../../kit/sim/node.ts';
import { nodeNames } from '../../kit/sim/schedule.ts';
import type { Trace } from '../../kit/sim/trace.ts';
import { simulate, startWorld } from '../../kit/sim/world.ts';
import { endsOf, strokesOf } from './arrows.ts';
import { causalFrontier, leadsTo } from './causes.ts';
import { geometryOf } from './geometry.ts';
import { modelOf, lastEventIndexOf, stepAt } from './model.ts';
import { nearestStep, pointOf } from './points.ts';
import { firstScale, grownEnd, grownScale, ticks, zoom } from './scale.ts';
import { legendEntriesOf } from './key.tsx';
import { snapshot } from './snapshot.ts';
import { barsOf } from './spans.ts';

const faults: Fault[] = [
  { kind: 'crash', node: 'n1', at: 300, for: 100 },
  { kind: 'partition', side: ['n2'], at: 350, for: 200 },
  { kind: 'loss', rate: 0.3, at: 400, for: 300 },
  { kind: 'duplication', rate: 0.5, at: 600 },
];
const traceOf = (until = 900): Trace =>
  simulate(raft, { seed: 3, nodes: nodeNames(3), until, faults }, { trace: true }).trace as Trace;
const model = modelOf(traceOf());

/** The model of a run in which each `[at, from, to]` sends one message with a latency of 10 ms. */
const modelOfMessages = (...sent: readonly (readonly [at: number, from: string, to: string])[]) => {
  const cluster: Cluster = { create: puppet, network: { latency: { low: 10, high: 10 } } };
  const world = startWorld(cluster, { seed: 1, nodes: nodeNames(3), until: 100 }, { trace: true });
  for (const [at, node, to] of sent)
    world.request({ at, node, request: { to, message: { type: 'letter' } } });
  world.advance(100);
  return modelOf(world.run().trace as Trace);
};

it('has a line for every step, and finds the step for any time', () => {
  expect(model.lines).toHaveLength(model.told.length);
  for (const time of [0, 1, 299, 300, 777, 900]) {
    const at = (step: number) => model.trace.events[model.told[step] ?? 0]?.at ?? Infinity;
    const step = stepAt(model, time);
    expect(at(step)).toBeLessThanOrEqual(time);
    expect(step + 1 === model.told.length || at(step + 1) > time).toBe(true);
  }
});

it('snapshots every node after a step, including its timers and the effects of the step', () => {
  const at = (time: number) => snapshot(model.trace, lastEventIndexOf(model, stepAt(model, time)));
  expect(at(0).map(({ is, state }) => [is, state])).toEqual(
    nodeNames(3).map(() => ['up', { role: 'follower', term: 0 }]),
  );
  expect(at(0).map(({ timers }) => timers.map(({ name }) => name))).toEqual(
    nodeNames(3).map(() => ['election']),
  );
  const beats = model.told.findIndex((index) => {
    const event = model.trace.events[index];
    return event?.kind === 'timer' && event.name === 'heartbeat';
  });
  const beating = snapshot(model.trace, lastEventIndexOf(model, beats)).flatMap(({ timers }) => timers);
  expect(beating.map(({ name }) => name)).toContain('heartbeat');
  expect(at(350)[0]).toEqual({ id: 'n1', is: 'down', timers: [] });
  expect(at(400)[0]).toMatchObject({ is: 'up', timers: [{ name: 'election', setAt: 400 }] });
});

it('distinguishes the causal past of an event from events that are merely earlier', () => {
  const run = modelOfMessages([10, 'n1', 'n2'], [12, 'n3', 'n1'], [30, 'n2', 'n3'], [40, 'n3', 'n1']);
  const arrival = (at: number) =>
    run.trace.events.findIndex((event) => event.at === at && event.kind === 'deliver');
  const causalPast = run.drawn.arrows.filter(leadsTo(run, arrival(40)));
  expect(causalPast.map(({ sentAt }) => sentAt)).toEqual([10, 30]);
  expect(Object.fromEntries(causalFrontier(run, arrival(40)))).toEqual({ n1: 10, n2: 30, n3: 40 });
});

it('selects the event that is clicked', () => {
  const drawing = { model, geometry: geometryOf(model), scale: 3 };
  for (const [step, index] of model.told.entries()) {
    const { x, y } = pointOf(drawing, index);
    const found = pointOf(drawing, model.told[nearestStep(drawing, x, y)] ?? 0);
    expect([step, found]).toEqual([step, { x, y }]);
  }
});

it('draws every arrow forwards in time, and ends a lost one before its receiver', () => {
  const geometry = geometryOf(model);
  for (const arrow of model.drawn.arrows) {
    const [start, end] = endsOf(arrow, geometry, 2);
    expect(end.x).toBeGreaterThanOrEqual(start.x);
    const whole = Math.abs(geometry.y(arrow.to) - geometry.y(arrow.from));
    const isWhole = Math.abs(end.y - start.y) > whole * 0.75;
    if (arrow.fate === 'lost') expect(isWhole).toBe(false);
    if (arrow.fate === 'arrived') expect(isWhole).toBe(true);
  }
});

it('styles delivered, lost, duplicated and in-flight messages differently', () => {
  const arrows = [...model.drawn.arrows, ...modelOfMessages([95, 'n1', 'n2']).drawn.arrows];
  const looks = new Set(strokesOf(arrows, geometryOf(model), 2).map(({ look }) => look));
  expect(looks).toEqual(new Set(['arrived', 'lost', 'again', 'under way']));
});

it('puts overlapping faults in separate lanes', () => {
  const { bands } = geometryOf(model);
  expect(bands.map(({ fault, lane }) => [fault.kind, lane])).toEqual([
    ['partition', 0],
    ['loss', 1],
    ['duplication', 0],
  ]);
});

it('leaves out the labels of faults that find no free lane', () => {
  const crowded = model.drawn.bands.slice(0, 1).flatMap((band) => Array.from({ length: 9 }, () => band));
  const { bands } = geometryOf({ ...model, drawn: { ...model.drawn, bands: crowded } }, 1);
  expect(bands).toHaveLength(9);
  expect(bands.filter(({ text }) => text).map(({ lane }) => lane)).toEqual([1, 2, 3, 4, 5, 0]);
});

it('labels a bar with as much as fits: term and role, the term, or nothing', () => {
  const span = (from: number, to: number, role: string, term: number) =>
    ({ from, to, kind: 'up', state: { role, term } }) as const;
  const row = {
    node: 'n1',
    marks: [],
    spans: [span(0, 200, 'leader', 1), span(200, 210, 'candidate', 2), span(210, 212, 'follower', 7)],
  };
  expect(barsOf(row, 1).map(({ label, hue }) => [label, hue])).toEqual([
    ['1 leader', 'hue-0'],
    ['2', 'hue-1'],
    [undefined, 'hue-0'],
  ]);
});

it('labels a state without a term by its role, and only if the role changes', () => {
  const labelsOf = (...roles: string[]) => {
    const spans = roles.map(
      (role, config) =>
        ({ from: config * 900, to: (config + 1) * 900, kind: 'up', state: { role, config } }) as const,
    );
    return barsOf({ node: 'n1', marks: [], spans }, 1).map(({ label }) => label);
  };
  expect(labelsOf('group', 'group')).toEqual([undefined]);
  expect(labelsOf('backup', 'primary')).toEqual(['backup', 'primary']);
});

it('opens at a legible scale, and zooms between the whole trace and fractions of a millisecond', () => {
  expect(firstScale(300, 600)).toBe(2);
  expect(firstScale(5_000, 600)).toBe(1.5);
  expect(firstScale(100, 600)).toBe(6);
  let scale = firstScale(5_000, 600);
  for (let i = 0; i < 20; i++) scale = zoom(scale, -1, 5_000, 600);
  expect(scale * 5_000).toBe(600);
  for (let i = 0; i < 20; i++) scale = zoom(scale, 1, 5_000, 600);
  expect(scale).toBe(60);
});

it('puts ticks at round times with enough space between them', () => {
  expect(ticks(400, 1)).toEqual([0, 100, 200, 300, 400]);
  expect(ticks(10, 12)).toEqual([0, 10]);
});

it('spreads simultaneous events in order', () => {
  const spread = modelOf(traceOf(), true);
  const times = spread.told.map((index) => spread.times[index] ?? 0);
  times.forEach((time, i) => expect(time).toBeGreaterThan(times[i - 1] ?? -1));
  spread.told.forEach((index, i) => expect(Math.floor(times[i] ?? 0)).toBe(spread.trace.events[index]?.at));
  expect(spread.lines).toEqual(model.lines);
});

it('lists exactly the drawn symbols in the legend', () => {
  const kinds = new Set(model.drawn.rows.flatMap(({ marks }) => marks.map(({ kind }) => kind)));
  const words = legendEntriesOf(model, true).map(({ word }) => word);
  expect(words).toEqual(
    expect.arrayContaining(['message', 'lost', 'duplicate', 'crash', 'restart', 'down', 'leader']),
  );
  expect(kinds.has('throw') || words.includes('error')).toBe(false);
  expect(legendEntriesOf(modelOfMessages([95, 'n1', 'n2']), false).map(({ word }) => word)).toEqual([
    'in flight',
    'client request',
    'up',
  ]);
});

it('fits what the reader has seen of a run to the width, and scrolls only when the run is long', () => {
  const widthAfter = (seen: number): number => {
    const end = grownEnd(seen, 20_000);
    return Math.round(end * grownScale(end, 220));
  };
  expect([0, 400, 1_500, 3_000].map(widthAfter)).toEqual([220, 220, 220, 440]);
  expect([0, 251, 990].map((seen) => grownEnd(seen, 995))).toEqual([250, 500, 995]);
});

const modelOfFaults = (chosen: Fault[]) =>
  modelOf(
    simulate(raft, { seed: 3, nodes: nodeNames(3), until: 900, faults: chosen }, { trace: true })
      .trace as Trace,
  );

it('labels the latest faults if there are too many to label', () => {
  const losses = Array.from({ length: 9 }, (_, i): Fault => ({
    kind: 'loss',
    rate: 0.1,
    at: 100 + i,
    for: 500,
  }));
  const { bands } = geometryOf(modelOfFaults([...losses, { kind: 'duplication', rate: 1, at: 590 }]), 0.5);
  const labelled = bands.filter(({ text }) => text !== '');
  expect(labelled.map(({ from }) => from)).toEqual([104, 105, 106, 107, 108, 590]);
  expect(new Set(labelled.map(({ lane }) => lane)).size).toBe(6);
});

it('moves the label of a fault that is still active into the opening view', () => {
  const long: Fault = { kind: 'duplication', rate: 1, at: 100 };
  const over: Fault = { kind: 'loss', rate: 0.1, at: 200, for: 50 };
  const { bands } = geometryOf(modelOfFaults([long, over]), 10, undefined, 850);
  expect(bands.map(({ labelFrom }) => labelFrom)).toEqual([850, 200]);
});
