import { evenly } from 'lockstep/figures/parts/knobs.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { percent } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, timeToConsistency, replicas, staleShare, type State } from './model.ts';

const plotMs = 80;
const formatMs = (value: number): string => `${Math.round(value)}\u00a0ms`;
const curve = (state: State): Point[] => evenly(0, plotMs, 0.5).map((at) => [at, staleShare(state, at)]);

/** How long reads can be stale after a write is acknowledged. */
export function Staleness(props: Start<typeof knobs>) {
  const widget = useWidget('staleness', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('w')} label="Write quorum (W)" />
        <Knob of={bind('r')} label="Read quorum (R)" />
        <Knob of={bind('delayMs')} label="Mean replication delay" print={formatMs} />
      </Knobs>
      <Plot
        x={{
          name: 'time since the write was acknowledged',
          min: 0,
          max: plotMs,
          ticks: evenly(0, plotMs, 20),
          print: formatMs,
        }}
        y={{ name: 'stale reads', min: 0, max: 0.75, ticks: evenly(0, 0.75, 0.25), print: percent }}
        says={summarise(state)}
        marks={[
          { kind: 'line', points: curve({ ...state, w: 1, r: 1 }), hue: 'soft', dash: true },
          { kind: 'line', points: curve(state), hue: 'own' },
        ]}
      />
      <p class="figure-key">Solid: your setting · dashed: W = 1 and R = 1. There are {replicas} replicas.</p>
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

function summarise(state: State): string {
  const initialShare = staleShare(state, 0);
  return initialShare === 0
    ? `No read is stale once the write is acknowledged, because R + W = ${state.r + state.w} is greater than N = ${replicas}.`
    : `When the write is acknowledged, ${percent(initialShare)} of reads are stale. After ${formatMs(timeToConsistency(state, 0.001))}, only one in a thousand is stale.`;
}
