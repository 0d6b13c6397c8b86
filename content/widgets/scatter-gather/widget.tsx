import { evenly } from 'lockstep/figures/parts/knobs.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { exact } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { capacity, knobs, summarise } from './model.ts';

const curve = (keyless: number): Point[] =>
  evenly(0, 1_000, 10).map((machines) => [machines, capacity({ keyless, machines }) / 1e6]);

/** How throughput scales with the number of nodes when some queries must go to all of them. */
export function ScatterGather(props: Start<typeof knobs>) {
  const widget = useWidget('scatter-gather', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('keyless')} label="Queries without the key" print={(share) => `${share}\u00a0%`} />
        <Knob of={bind('machines')} label="Nodes" />
      </Knobs>
      <Plot
        x={{ name: 'nodes', min: 0, max: 1_000, ticks: evenly(0, 1_000, 250), print: exact }}
        y={{ name: 'million queries per second', min: 0, max: 5 }}
        says={summarise(state)}
        marks={[
          { kind: 'line', points: curve(0), hue: 'soft', dash: true, name: 'the data sheet', at: [820, 4.5] },
          { kind: 'line', points: curve(state.keyless), hue: 'own' },
          { kind: 'dot', x: state.machines, y: capacity(state) / 1e6, hue: 'own' },
        ]}
      />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}
