import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot } from 'lockstep/figures/parts/plot.tsx';
import { duration, percent } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, localMean, meanLatency, sharedMean, type State } from './model.ts';
import { formatMean, summarise } from './summary.ts';

const formatPercent = (value: number) => percent(value / 100);
const formatMs = (value: number) => duration(value / 1000, 2);

/** Mean latency against hit ratio, for an in-process cache and a shared cache one network hop away. */
export function HitRatio(props: Start<typeof knobs>) {
  const widget = useWidget('hit-ratio', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('local')} label="Local hit ratio" print={formatPercent} />
        <Knob of={bind('shared')} label="Shared hit ratio" print={formatPercent} />
        <Knob of={bind('hopMs')} label="Network round trip" print={formatMs} />
        <Knob of={bind('missMs')} label="Miss penalty" print={formatMs} />
      </Knobs>
      <LatencyPlot state={state} />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

function LatencyPlot({ state }: { state: State }) {
  const { local, shared, localMs, hopMs, missMs } = state;
  const localLatency = localMean(state);
  const sharedLatency = sharedMean(state);
  const x: Axis = { name: 'hit ratio', min: 0, max: 100, print: formatPercent, ticks: [0, 25, 50, 75, 100] };
  const y: Axis = {
    name: 'mean latency',
    min: 0,
    max: roundUp(missMs + Math.max(localMs, hopMs)),
    print: (value) => duration(value / 1000, 2),
  };
  const line = (lookupMs: number) =>
    [0, 100].map((ratio) => [ratio, meanLatency(ratio / 100, lookupMs, missMs)] as const);
  return (
    <Plot
      x={x}
      y={y}
      says={summarise(state)}
      marks={[
        { kind: 'line', points: line(localMs), hue: 'own' },
        { kind: 'line', points: line(hopMs), hue: 'other', dash: true },
        {
          kind: 'dot',
          x: local,
          y: localLatency,
          hue: 'own',
          name: `local: ${formatMean(localLatency)}`,
          side: local > 60 ? 'left' : 'right',
        },
        {
          kind: 'dot',
          x: shared,
          y: sharedLatency,
          hue: 'other',
          open: true,
          name: `shared: ${formatMean(sharedLatency)}`,
          side: shared > 40 ? 'left' : 'right',
        },
      ]}
    />
  );
}
