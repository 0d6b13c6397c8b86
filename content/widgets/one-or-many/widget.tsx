import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, maxThroughput, peakRate, responseTime, type State } from './model.ts';

/** Starts slightly below zero, so that the dot at zero does not cover the y-axis labels. */
const x: Axis = {
  name: 'seat maps requested per second',
  min: -0.3,
  max: 12,
  ticks: [0, 2, 4, 6, 8, 10, 12],
};
const y: Axis = {
  name: 'latency',
  min: 0,
  max: 1,
  print: (value) => duration(value),
};

/** Latency against load: the effect of a second server, compared with that of less work per request. */
export function OneOrMany(props: Start<typeof knobs>) {
  const widget = useWidget('one-or-many', knobs, props);
  const { state, bind } = widget;
  const baseline: State = { servers: knobs.servers.start, workMs: knobs.workMs.start };
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('servers')} label="Servers" />
        <Knob of={bind('workMs')} label="Work per map" print={(ms) => duration(ms / 1000)} />
      </Knobs>
      <Plot
        x={x}
        y={y}
        says={summarise(state)}
        marks={[...baselineMarks(baseline, state), ...buildMarks(state)]}
      />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

/** The initial curve, shown for comparison once a setting has changed. */
const baselineMarks = (baseline: State, current: State): Mark[] =>
  baseline.servers === current.servers && baseline.workMs === current.workMs
    ? []
    : [
        {
          kind: 'line',
          points: curve(baseline),
          hue: 'soft',
          dash: true,
          name: 'before',
          side: 'left',
          at: [3.9, 0.62],
        },
      ];

function buildMarks(state: State): Mark[] {
  const alone = responseTime(state, 0);
  const atPeak = responseTime(state, peakRate);
  const isOffChart = atPeak > y.max;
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
      x: peakRate,
      hue: 'other',
      dash: true,
      name: 'Friday, 10:00',
      side: 'right',
      at: [peakRate, 0.94],
    },
    ...(isOffChart ? [] : [{ kind: 'dot', x: peakRate, y: atPeak, hue: 'other' } as const]),
  ];
}

/** Samples more densely near the capacity, where the curve bends. */
const curve = (state: State): Point[] =>
  Array.from({ length: 100 }, (_, index): Point => {
    const rate = maxThroughput(state) * (1 - (1 - index / 99.5) ** 2);
    return [rate, responseTime(state, rate)];
  });

const serverCountLabels = ['One server', 'Two servers', 'Three servers', 'Four servers'];

function summarise(state: State): string {
  const atPeak = responseTime(state, peakRate);
  const alone = `For a single buyer, the latency is ${duration(responseTime(state, 0))}.`;
  const limit = `${serverCountLabels[state.servers - 1]} can render ${rounded(maxThroughput(state), 2)} maps per second`;
  return Number.isFinite(atPeak)
    ? `${alone} ${limit}. At Friday’s peak of ${peakRate} requests per second, the latency is ${duration(atPeak, 2)}.`
    : `${alone} ${limit}. At Friday’s peak of ${peakRate} requests per second, the queue keeps growing.`;
}
