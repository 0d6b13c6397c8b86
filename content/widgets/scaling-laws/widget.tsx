import { roundUp, type Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from '../../../src/figures/parts/plot.tsx';
import { exact, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { ceilingOf, knobs, speedup, summitOf, type State } from './model.ts';
import { sentence } from './say.ts';

const most = 256;
const share = (value: number) => percent(value / 100);

/** Speedup against processor count under Amdahl's law and the universal scalability law. */
export function ScalingLaws(start: Start<typeof knobs>) {
  const widget = useWidget('scaling-laws', knobs, start);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('serial')} label="Serial share, α" print={share} />
        <Knob of={bind('crosstalk')} label="Cost per pair, β" print={share} />
        <Knob of={bind('processors')} label="Processors" />
      </Knobs>
      <Curves state={state} />
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

const curve = (state: State): Point[] =>
  Array.from({ length: 128 }, (_, index) => {
    const count = 1 + (index / 127) * (most - 1);
    return [count, speedup(count, state)];
  });

/** The label goes below the dot, or beside it where it would otherwise cover the x-axis. */
const sideOf = (height: number, place: number): 'below' | 'left' | 'right' =>
  height > 0.15 ? 'below' : place > 0.7 ? 'left' : 'right';

function Curves({ state }: { state: State }) {
  const [ceiling, summit] = [ceilingOf(state), summitOf(state)];
  const amdahl = { ...state, crosstalk: 0 };
  const highest = roundUp(Math.min(most, 1.15 * Math.min(ceiling, speedup(most, amdahl) * 1.3)));
  const now = speedup(state.processors, state);
  const x: Axis = { name: 'processors', min: 0, max: most, ticks: [1, 32, 64, 96, 128, 160, 192, 224, 256] };
  const y: Axis = { name: 'speed-up', min: 0, max: highest };
  const marks: Mark[] = [
    {
      kind: 'line',
      points: [
        [0, 0],
        [most, most],
      ],
      hue: 'soft',
      dash: true,
      name: 'ideal',
      at: [highest * 0.82, highest * 0.82],
      side: highest > 150 ? 'left' : 'right',
    },
    {
      kind: 'rule',
      y: ceiling,
      hue: 'soft',
      name: `ceiling 1/α = ${rounded(ceiling, 3)}`,
      at: [most, Math.min(ceiling + highest * 0.05, 1e9)],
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
            at: [most, speedup(most, amdahl) - highest * 0.06],
            side: 'left',
          } as const,
        ]
      : []),
    {
      kind: 'line',
      points: curve(state),
      hue: 'own',
      name: state.crosstalk > 0 ? 'Gunther' : 'Amdahl',
      at: [most, speedup(most, state) + highest * (state.crosstalk > 0 ? 0.08 : -0.06)],
      side: 'left',
    },
    ...(summit <= most
      ? [
          {
            kind: 'dot',
            x: summit,
            y: speedup(summit, state),
            hue: 'other',
            open: true,
            name: `summit at ${exact(Math.round(summit))}`,
            side: summit < most / 4 ? 'right' : 'above',
          } as const,
        ]
      : []),
    {
      kind: 'dot',
      x: state.processors,
      y: now,
      hue: 'own',
      name: rounded(now, 3),
      side: sideOf(now / highest, state.processors / most),
    },
  ];
  return <Plot x={x} y={y} marks={marks} says={sentence(state)} height={16} />;
}
