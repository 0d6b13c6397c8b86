import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { herd, hitRatio, knobs, staleShare, uselessShare, type State } from './model.ts';

const time = (value: number) => (value === 0 ? 'none' : duration(value, 2));
const often = (rate: number) => (rate >= 1 ? `${rounded(rate)}/s` : `1 per ${duration(1 / rate, 2)}`);

/** The effect of the TTL on the hit ratio and the share of stale reads. */
export function TimeToLive(start: Start<typeof knobs>) {
  const widget = useWidget('time-to-live', knobs, start);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Reads of the entry" print={often} />
        <Knob of={bind('ttlS')} label="Time to live" print={time} />
        <Knob of={bind('changeS')} label="Original changes every" print={time} />
        <Knob of={bind('loadS')} label="Time to reload" print={time} />
      </Knobs>
      <Lines state={state} />
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

const [shortest, longest] = [0.1, 86_400];
/** The height of a label with its padding, as a fraction of the plot's height. */
const lineOfText = 0.1;
const curve = (of: (ttlS: number) => number): Point[] =>
  Array.from({ length: 100 }, (_, index) => {
    const ttlS = shortest * (longest / shortest) ** (index / 99);
    return [ttlS, of(ttlS)];
  });

function Lines({ state }: { state: State }) {
  const { rate, changeS, ttlS } = state;
  const hits = (of: number) => hitRatio({ rate, ttlS: of });
  const stale = (of: number) => staleShare({ changeS, ttlS: of });
  // Keeps the two labels a line apart when the dots meet.
  const [low = 0, high = 0] = [hits(ttlS), stale(ttlS)].sort((a, b) => a - b);
  const lower = Math.max(0, Math.min(low, high - lineOfText));
  // The upper label goes above its curve, which is flat near 100 % and would cross it.
  const upper = Math.max(high, lower + lineOfText) + lineOfText / 2;
  const isHitAbove = hits(ttlS) >= stale(ttlS);
  const side = ttlS > 60 ? 'left' : 'right';
  const x: Axis = {
    name: 'time to live',
    min: shortest,
    max: longest,
    log: true,
    ticks: [0.1, 1, 10, 60, 600, 3600, 36_000],
    print: (value) => duration(value, 2),
  };
  const y: Axis = {
    name: 'share of reads',
    min: 0,
    max: 1 + lineOfText,
    print: percent,
    ticks: [0, 0.25, 0.5, 0.75, 1],
  };
  return (
    <Plot
      x={x}
      y={y}
      says={sentence(state)}
      marks={[
        { kind: 'rule', x: ttlS, hue: 'soft', dash: true },
        {
          kind: 'line',
          points: curve(hits),
          hue: 'own',
          name: `hit: ${percent(hits(ttlS))}`,
          at: [ttlS, isHitAbove ? upper : lower],
          side,
        },
        {
          kind: 'line',
          points: curve(stale),
          hue: 'other',
          dash: true,
          name: `stale: ${percent(stale(ttlS))}`,
          at: [ttlS, isHitAbove ? lower : upper],
          side,
        },
        { kind: 'dot', x: ttlS, y: hits(ttlS), hue: 'own' },
        { kind: 'dot', x: ttlS, y: stale(ttlS), hue: 'other', open: true },
      ]}
    />
  );
}

function sentence(state: State): string {
  const { ttlS, loadS } = state;
  const useless = percent(uselessShare(state));
  if (ttlS === 0)
    return `Nothing is kept, so every read loads the value, and ${useless} of the loads find it unchanged.`;
  const hits = `${percent(hitRatio(state))} of reads are hits, and ${percent(staleShare(state))} of the hits are out of date, by ${time(ttlS + loadS)} at most.`;
  const loads = `${useless} of reloads fetch a value that has not changed.`;
  return herd(state) < 1.5
    ? `${hits} ${loads}`
    : `${hits} ${loads} Whenever the entry expires, ${rounded(herd(state))} reads on average reload it at the same time, unless they wait for the first one.`;
}
