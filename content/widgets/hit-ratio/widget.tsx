import { roundUp, type Axis } from '../../../src/figures/parts/axis.ts';
import { Plot } from '../../../src/figures/parts/plot.tsx';
import { duration, percent } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, localMean, meanLatency, sharedMean, type State } from './model.ts';
import { mean, sentence } from './say.ts';

const share = (value: number) => percent(value / 100);
const ms = (value: number) => duration(value / 1000, 2);

/** Mean latency against hit ratio, for an in-process cache and a shared cache one network hop away. */
export function HitRatio(start: Start<typeof knobs>) {
  const widget = useWidget('hit-ratio', knobs, start);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('local')} label="Local cache hits" print={share} />
        <Knob of={bind('shared')} label="Shared cache hits" print={share} />
        <Knob of={bind('hopMs')} label="Trip to shared cache" print={ms} />
        <Knob of={bind('missMs')} label="Time for a miss" print={ms} />
      </Knobs>
      <Lines state={state} />
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

function Lines({ state }: { state: State }) {
  const { local, shared, localMs, hopMs, missMs } = state;
  const [here, there] = [localMean(state), sharedMean(state)];
  const x: Axis = { name: 'hit ratio', min: 0, max: 100, print: share, ticks: [0, 25, 50, 75, 100] };
  const y: Axis = {
    name: 'mean latency',
    min: 0,
    max: roundUp(missMs + Math.max(localMs, hopMs)),
    print: (value) => duration(value / 1000, 2),
  };
  const line = (lookUp: number) =>
    [0, 100].map((ratio) => [ratio, meanLatency(ratio / 100, lookUp, missMs)] as const);
  return (
    <Plot
      x={x}
      y={y}
      says={sentence(state)}
      marks={[
        { kind: 'line', points: line(localMs), hue: 'own' },
        { kind: 'line', points: line(hopMs), hue: 'other', dash: true },
        {
          kind: 'dot',
          x: local,
          y: here,
          hue: 'own',
          name: `local: ${mean(here)}`,
          side: local > 60 ? 'left' : 'right',
        },
        {
          kind: 'dot',
          x: shared,
          y: there,
          hue: 'other',
          open: true,
          name: `shared: ${mean(there)}`,
          side: shared > 40 ? 'left' : 'right',
        },
      ]}
    />
  );
}
