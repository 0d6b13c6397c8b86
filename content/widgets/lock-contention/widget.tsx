import { useMemo } from 'preact/hooks';
import { plural } from 'lockstep/figures/parts/plural.ts';
import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { BarTable } from 'lockstep/figures/parts/bar-table.tsx';
import { Lanes, type Span } from 'lockstep/figures/parts/lanes.tsx';
import { counted, duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  uncontendedRate,
  knobs,
  maxLockRate,
  simulate,
  type Simulation,
  type State,
  type Interval,
} from './model.ts';

const formatUs = (value: number) => (value === 0 ? 'none' : duration(value / 1e6, 2));
const formatRate = (rate: number) => `${rounded(rate * 1e6, 2)}/s`;
/** The label for the operations in each mode. */
const operationLabel = ({ mode }: State) => (mode === 'lock' ? 'operations' : 'updates');
const modes = [
  ['lock', 'lock'],
  ['optimistic', 'compare-and-swap'],
] as const;

/** Lock contention: which threads work or wait, and how much lock striping helps. */
export function LockContention(props: Start<typeof knobs>) {
  const widget = useWidget('lock-contention', knobs, props);
  const { state, bind, set } = widget;
  const result = useMemo(() => simulate(state), [state]);
  const stripeLabel = state.mode === 'lock' ? 'Locks' : 'Records';
  return (
    <WidgetFrame of={widget}>
      <Choice label="Method" options={modes} value={state.mode} onChange={(mode) => set({ mode })} />
      <Knobs>
        <Knob of={bind('threads')} label="Threads" />
        <Knob
          of={bind('heldUs')}
          label={state.mode === 'lock' ? 'Lock held for' : 'From read to swap'}
          print={formatUs}
        />
        <Knob
          of={bind('outsideUs')}
          label={state.mode === 'lock' ? 'Work outside the lock' : 'Work between updates'}
          print={formatUs}
        />
        <Knob of={bind('stripes')} label={stripeLabel} />
        <Knob of={bind('hot')} label="Hot key traffic" print={(share) => percent(share / 100)} />
      </Knobs>
      <ThreadTimeline state={state} result={result} />
      <ThroughputTable state={state} result={result} />
      <FigureSummary>{summarise(state, result)}</FigureSummary>
    </WidgetFrame>
  );
}

const spanStyles: Record<Interval['kind'], Pick<Span, 'hue' | 'look'>> = {
  outside: { hue: 'soft', look: 'line' },
  waiting: { hue: 'other', look: 'dashed' },
  inside: { hue: 'own', look: 'bar' },
  wasted: { hue: 'other', look: 'outline' },
};
const maxThreadsDrawn = 10;

/** A timeline of the first threads, after a short warm-up. */
function ThreadTimeline({ state, result: { intervals } }: { state: State; result: Simulation }) {
  const cycleUs = state.heldUs + state.outsideUs;
  const from = 4 * cycleUs;
  const to = from + Math.max(4 * cycleUs, 12 * state.heldUs);
  const timeAxis: Axis = { name: '', min: from, max: to, ticks: [] };
  const drawn = Math.min(maxThreadsDrawn, state.threads);
  const lanes = Array.from({ length: drawn }, (_, thread) => ({
    name: `thread ${thread + 1}`,
    spans: intervals
      .filter((interval) => interval.thread === thread && interval.to > from && interval.from < to)
      .map((interval) => ({
        from: Math.max(from, interval.from),
        to: Math.min(to, interval.to),
        ...spanStyles[interval.kind],
      })),
  }));
  const others = state.threads > drawn ? ` (${state.threads - drawn} more are not shown)` : '';
  return (
    <div>
      <Lanes time={timeAxis} lanes={lanes} says="A timeline of each thread’s activity" />
      <p class="figure-key">
        {formatUs(to - from)} of {counted(drawn, 'thread')}
        {others}. Bar: {state.mode === 'lock' ? 'holds a lock' : 'update that succeeds'} ·{' '}
        {state.mode === 'lock' ? 'dashes: waits for a lock' : 'empty bar: update that fails and is retried'} ·
        line: other work
      </p>
    </div>
  );
}

/** Throughput of the same threads with different numbers of stripes. */
function ThroughputTable({ state, result }: { state: State; result: Simulation }) {
  const uncontended = uncontendedRate(state);
  const counts = [...new Set([1, 4, 16, 64, state.stripes])].sort((a, b) => a - b);
  const noun = state.mode === 'lock' ? 'lock' : 'record';
  const rows = useMemo(
    () =>
      counts.map((stripes) => {
        const isChosen = stripes === state.stripes;
        const { rate } = isChosen ? result : simulate({ ...state, stripes });
        return {
          name: plural(stripes, noun),
          cells: [formatRate(rate)],
          bars: [{ share: rate / uncontended, hue: isChosen ? ('own' as const) : ('soft' as const) }],
          strong: isChosen,
        };
      }),
    [state],
  );
  const uncontendedRow = {
    name: 'no conflicts',
    cells: [formatRate(uncontended)],
    bars: [{ share: 1, hue: 'ink' as const }],
  };
  return (
    <BarTable
      caption={`Completed ${operationLabel(state)} per second`}
      heads={['with', `${operationLabel(state)} completed`]}
      rows={[...rows, uncontendedRow]}
    />
  );
}

function summarise(state: State, { rate, waiting, wasted }: Simulation): string {
  if (state.threads === 1)
    return `A single thread completes ${rounded(rate * 1e6, 2)} ${operationLabel(state)} per second, with no contention.`;
  const share = percent(rate / uncontendedRate(state));
  const done = `The threads complete ${rounded(rate * 1e6, 2)} ${operationLabel(state)} per second, ${share} of their throughput without contention.`;
  const limit = maxLockRate(state);
  const bound = `The busiest ${state.mode === 'lock' ? 'lock' : 'record'} allows at most ${formatRate(limit)}.`;
  const lost =
    state.mode === 'lock'
      ? `They spend ${percent(waiting)} of their time waiting.`
      : `They spend ${percent(wasted)} of their time on work that is discarded.`;
  return `${done} ${lost} ${limit < uncontendedRate(state) ? bound : ''}`;
}
