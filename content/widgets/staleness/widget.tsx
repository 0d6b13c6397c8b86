import { evenly } from '../../../src/figures/parts/knobs.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { percent } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, msUntil, replicas, staleShare, type State } from './model.ts';

const shownMs = 80;
const ms = (value: number): string => `${Math.round(value)}\u00a0ms`;
const curve = (state: State): Point[] => evenly(0, shownMs, 0.5).map((at) => [at, staleShare(state, at)]);

/** How long reads can be stale after a write is acknowledged. */
export function Staleness(start: Start<typeof knobs>) {
  const widget = useWidget('staleness', knobs, start);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('w')} label="A write waits for (W)" />
        <Knob of={bind('r')} label="A read waits for (R)" />
        <Knob of={bind('delayMs')} label="Mean delay of a write" print={ms} />
      </Knobs>
      <Plot
        x={{
          name: 'time since the confirmation',
          min: 0,
          max: shownMs,
          ticks: evenly(0, shownMs, 20),
          print: ms,
        }}
        y={{ name: 'stale reads', min: 0, max: 0.75, ticks: evenly(0, 0.75, 0.25), print: percent }}
        says={sentence(state)}
        marks={[
          { kind: 'line', points: curve({ ...state, w: 1, r: 1 }), hue: 'soft', dash: true },
          { kind: 'line', points: curve(state), hue: 'own' },
        ]}
      />
      <p class="figure-key">Solid: your setting · dashed: W = 1 and R = 1. There are {replicas} replicas.</p>
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

function sentence(state: State): string {
  const atFirst = staleShare(state, 0);
  return atFirst === 0
    ? `No read after the confirmation is stale, because R + W = ${state.r + state.w} is more than N = ${replicas}.`
    : `At the confirmation, ${percent(atFirst)} of reads are stale. After ${ms(msUntil(state, 0.001))} it is one in a thousand.`;
}
