import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { stampedeSize, hitRatio, knobs, staleShare, unchangedReloadShare, type State } from './model.ts';

const formatTime = (value: number) => (value === 0 ? 'none' : duration(value, 2));
const formatRate = (rate: number) => (rate >= 1 ? `${rounded(rate)}/s` : `1 per ${duration(1 / rate, 2)}`);

/** The effect of the TTL on the hit ratio and the share of stale reads. */
export function TimeToLive(props: Start<typeof knobs>) {
  const widget = useWidget('time-to-live', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Read rate" print={formatRate} />
        <Knob of={bind('ttlS')} label="Time to live" print={formatTime} />
        <Knob of={bind('changeS')} label="Source changes every" print={formatTime} />
        <Knob of={bind('loadS')} label="Reload time" print={formatTime} />
      </Knobs>
      <TtlPlot state={state} />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

const shortest = 0.1;
const longest = 86_400;
/** The height of a label with its padding, as a fraction of the plot's height. */
const labelHeight = 0.1;
const curve = (of: (ttlS: number) => number): Point[] =>
  Array.from({ length: 100 }, (_, index) => {
    const ttlS = shortest * (longest / shortest) ** (index / 99);
    return [ttlS, of(ttlS)];
  });

function TtlPlot({ state }: { state: State }) {
  const { rate, changeS, ttlS } = state;
  const hits = (ttl: number) => hitRatio({ rate, ttlS: ttl });
  const stale = (ttl: number) => staleShare({ changeS, ttlS: ttl });
  // Keeps the two labels a line apart when the dots meet.
  const [low = 0, high = 0] = [hits(ttlS), stale(ttlS)].sort((a, b) => a - b);
  const lower = Math.max(0, Math.min(low, high - labelHeight));
  // The upper label goes above its curve, which is flat near 100 % and would cross it.
  const upper = Math.max(high, lower + labelHeight) + labelHeight / 2;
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
    max: 1 + labelHeight,
    print: percent,
    ticks: [0, 0.25, 0.5, 0.75, 1],
  };
  return (
    <Plot
      x={x}
      y={y}
      says={summarise(state)}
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

function summarise(state: State): string {
  const { ttlS, loadS } = state;
  const unchanged = percent(unchangedReloadShare(state));
  if (ttlS === 0)
    return `Nothing is cached, so every read loads the value, and ${unchanged} of the loads find it unchanged.`;
  const hits = `${percent(hitRatio(state))} of reads are hits, and ${percent(staleShare(state))} of the hits are stale, by at most ${formatTime(ttlS + loadS)}.`;
  const loads = `${unchanged} of reloads fetch a value that has not changed.`;
  return stampedeSize(state) < 1.5
    ? `${hits} ${loads}`
    : `${hits} ${loads} Whenever the entry expires, an average of ${rounded(stampedeSize(state))} reads reload it concurrently, unless they wait for the first one.`;
}
