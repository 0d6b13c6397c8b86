import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, limitOf, rush, timeAt, type State } from './model.ts';

/** Starts slightly below zero, so that the dot at zero does not cover the y-axis labels. */
const x: Axis = {
  name: 'seat maps requested per second',
  min: -0.3,
  max: 12,
  ticks: [0, 2, 4, 6, 8, 10, 12],
};
const y: Axis = {
  name: 'time per map',
  min: 0,
  max: 1,
  print: (value) => duration(value),
};

/** Latency against load: the effect of a second server, compared with that of less work per request. */
export function OneOrMany(start: Start<typeof knobs>) {
  const widget = useWidget('one-or-many', knobs, start);
  const { state, bind } = widget;
  const before: State = { servers: knobs.servers.start, workMs: knobs.workMs.start };
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('servers')} label="Servers" />
        <Knob of={bind('workMs')} label="Work per map" print={(ms) => duration(ms / 1000)} />
      </Knobs>
      <Plot x={x} y={y} says={sentence(state)} marks={[...marksBefore(before, state), ...marksOf(state)]} />
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

/** The initial curve, shown for comparison once a setting has changed. */
const marksBefore = (before: State, now: State): Mark[] =>
  before.servers === now.servers && before.workMs === now.workMs
    ? []
    : [
        {
          kind: 'line',
          points: curve(before),
          hue: 'soft',
          dash: true,
          name: 'before',
          side: 'left',
          at: [3.9, 0.62],
        },
      ];

function marksOf(state: State): Mark[] {
  const [alone, inRush] = [timeAt(state, 0), timeAt(state, rush)];
  const tooMany = inRush > y.max;
  return [
    {
      kind: 'line',
      points: curve(state),
      hue: 'own',
      name: 'one buyer',
      side: 'right',
      at: [-0.2, alone + 0.09],
    },
    { kind: 'dot', x: 0, y: alone, hue: 'own' },
    {
      kind: 'rule',
      x: rush,
      hue: 'other',
      dash: true,
      name: 'Friday, 10:00',
      side: 'right',
      at: [rush, 0.94],
    },
    ...(tooMany ? [] : [{ kind: 'dot', x: rush, y: inRush, hue: 'other' } as const]),
  ];
}

/** Samples more densely near the capacity, where the curve bends. */
const curve = (state: State): Point[] =>
  Array.from({ length: 100 }, (_, index): Point => {
    const rate = limitOf(state) * (1 - (1 - index / 99.5) ** 2);
    return [rate, timeAt(state, rate)];
  });

const named = ['One server', 'Two servers', 'Three servers', 'Four servers'];

function sentence(state: State): string {
  const inRush = timeAt(state, rush);
  const alone = `For a single buyer, a map takes ${duration(timeAt(state, 0))}.`;
  const limit = `${named[state.servers - 1]} can make ${rounded(limitOf(state), 2)} maps a second`;
  return Number.isFinite(inRush)
    ? `${alone} ${limit}. In Friday’s rush, with ${rush} a second, each map takes ${duration(inRush, 2)}.`
    : `${alone} ${limit}. In Friday’s rush, ${rush} a second are requested, and the queue grows for as long as that lasts.`;
}
