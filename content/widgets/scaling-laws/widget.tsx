import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from 'lockstep/figures/parts/plot.tsx';
import { exact, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { amdahlLimit, knobs, speedup, optimalProcessors, type State } from './model.ts';
import { summarise } from './summary.ts';

const maxProcessors = 256;
const formatPercent = (value: number) => percent(value / 100);

/** Speedup against processor count under Amdahl's law and the universal scalability law. */
export function ScalingLaws(props: Start<typeof knobs>) {
  const widget = useWidget('scaling-laws', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('serial')} label="Serial fraction, α" print={formatPercent} />
        <Knob of={bind('crosstalk')} label="Cost per pair, β" print={formatPercent} />
        <Knob of={bind('processors')} label="Processors" />
      </Knobs>
      <SpeedupPlot state={state} />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

const curve = (state: State): Point[] =>
  Array.from({ length: 128 }, (_, index) => {
    const count = 1 + (index / 127) * (maxProcessors - 1);
    return [count, speedup(count, state)];
  });

/** The label goes below the dot, or beside it where it would otherwise cover the x-axis. */
const labelSide = (height: number, position: number): 'below' | 'left' | 'right' =>
  height > 0.15 ? 'below' : position > 0.7 ? 'left' : 'right';

function SpeedupPlot({ state }: { state: State }) {
  const ceiling = amdahlLimit(state);
  const optimum = optimalProcessors(state);
  const amdahl = { ...state, crosstalk: 0 };
  const yMax = roundUp(
    Math.min(maxProcessors, 1.15 * Math.min(ceiling, speedup(maxProcessors, amdahl) * 1.3)),
  );
  const current = speedup(state.processors, state);
  const x: Axis = {
    name: 'processors',
    min: 0,
    max: maxProcessors,
    ticks: [1, 32, 64, 96, 128, 160, 192, 224, 256],
  };
  const y: Axis = { name: 'speedup', min: 0, max: yMax };
  const marks: Mark[] = [
    {
      kind: 'line',
      points: [
        [0, 0],
        [maxProcessors, maxProcessors],
      ],
      hue: 'soft',
      dash: true,
      name: 'ideal',
      at: [yMax * 0.82, yMax * 0.82],
      side: yMax > 150 ? 'left' : 'right',
    },
    {
      kind: 'rule',
      y: ceiling,
      hue: 'soft',
      name: `ceiling 1/α = ${rounded(ceiling, 3)}`,
      at: [maxProcessors, Math.min(ceiling + yMax * 0.05, 1e9)],
      side: 'left',
    },
    ...(state.crosstalk > 0
      ? [
          {
            kind: 'line',
            points: curve(amdahl),
            hue: 'third',
            dash: true,
            name: 'Amdahl, β = 0',
            at: [maxProcessors, speedup(maxProcessors, amdahl) - yMax * 0.06],
            side: 'left',
          } as const,
        ]
      : []),
    {
      kind: 'line',
      points: curve(state),
      hue: 'own',
      name: state.crosstalk > 0 ? 'Gunther' : 'Amdahl',
      at: [maxProcessors, speedup(maxProcessors, state) + yMax * (state.crosstalk > 0 ? 0.08 : -0.06)],
      side: 'left',
    },
    ...(optimum <= maxProcessors
      ? [
          {
            kind: 'dot',
            x: optimum,
            y: speedup(optimum, state),
            hue: 'other',
            open: true,
            name: `peak at ${exact(Math.round(optimum))}`,
            side: optimum < maxProcessors / 4 ? 'right' : 'above',
          } as const,
        ]
      : []),
    {
      kind: 'dot',
      x: state.processors,
      y: current,
      hue: 'own',
      name: rounded(current, 3),
      side: labelSide(current / yMax, state.processors / maxProcessors),
    },
  ];
  return <Plot x={x} y={y} marks={marks} says={summarise(state)} height={16} />;
}
