import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark } from 'lockstep/figures/parts/plot.tsx';
import { duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { bins, knobs, mean, slowPageShare, pageCdf, percentile, axisRange, type State } from './model.ts';

const formatMs = (value: number) => duration(value / 1000, 2);
const quantiles = [
  ['p50', 0.5],
  ['p95', 0.95],
  ['p99', 0.99],
  ['p99.9', 0.999],
] as const;

/** A latency distribution with its mean and percentiles, and how fan-out amplifies the tail. */
export function Percentiles(props: Start<typeof knobs>) {
  const widget = useWidget('percentiles', knobs, props);
  const { state, bind } = widget;
  const average = mean(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('typicalMs')} label="Typical latency" print={formatMs} />
        <Knob of={bind('slow')} label="Slow requests" print={(share) => percent(share / 100)} />
        <Knob of={bind('slowMs')} label="Slow request latency" print={formatMs} />
        <Knob of={bind('fanOut')} label="Requests per page" />
      </Knobs>
      <Histogram state={state} average={average} />
      <Readouts
        values={[
          ['mean', formatMs(average)] as const,
          ...quantiles.map(([name, share]) => [name, formatMs(percentile(share, state))] as const),
        ]}
      />
      <FigureSummary>{summarise(state, average)}</FigureSummary>
    </WidgetFrame>
  );
}

function Histogram({ state, average }: { state: State; average: number }) {
  const [min, max] = axisRange;
  const bars = bins(min, max, 90, state);
  const top = roundUp(Math.max(...bars.map(([, , share]) => share)) * 1.25);
  const x: Axis = {
    name: state.fanOut > 1 ? 'page latency (log scale)' : 'request latency (log scale)',
    min,
    max,
    log: true,
    ticks: [1, 10, 100, 1000, 10_000, 100_000],
    print: formatMs,
  };
  const y: Axis = {
    name: state.fanOut > 1 ? 'share of pages' : 'share of requests',
    min: 0,
    max: top,
    print: percent,
  };
  // Each label has its own height, so that they do not overlap.
  const rules: Mark[] = quantiles.map(([name, share], index) => ({
    kind: 'rule',
    x: percentile(share, state),
    hue: 'ink',
    dash: true,
    name,
    at: [percentile(share, state), top * (0.95 - 0.1 * index)],
  }));
  return (
    <Plot
      x={x}
      y={y}
      says={summarise(state, average)}
      marks={[
        { kind: 'bars', bars, hue: 'own' },
        ...rules,
        { kind: 'rule', x: average, hue: 'other', name: 'mean', at: [average, top * 0.52] },
      ]}
    />
  );
}

function summarise(state: State, average: number): string {
  const near = pageCdf(average * 1.2, state) - pageCdf(average * 0.8, state);
  const over = 100_000 * (1 - pageCdf(1000, state));
  const what = state.fanOut > 1 ? 'pages' : 'requests';
  const slow = slowPageShare(state);
  const page =
    state.fanOut > 1
      ? ` A page waits for ${state.fanOut} requests, and on ${percent(slow)} of pages at least one of them is slow.`
      : '';
  return `${percent(near)} of the ${what} are within ${percent(0.2)} of the mean latency. Of 100,000 ${what}, ${over < 0.5 ? 'none takes' : over < 1.5 ? 'one takes' : `${rounded(over)} take`} more than a second.${page}`;
}
