import { useMemo } from 'preact/hooks';
import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, exact, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { simulate, knobs, timeline, type SecondStats, type State } from './model.ts';
import { summarise, total } from './summary.ts';

const formatRate = (value: number) => `${exact(value)}/s`;
const formatBound = (value: number) => (value === 0 ? 'none' : exact(value));

/** A burst, the backlog that it leaves, and the work wasted on clients that have timed out. */
export function QueueBackpressure(props: Start<typeof knobs>) {
  const widget = useWidget('backpressure', knobs, props);
  const { state, bind } = widget;
  const seconds = useMemo(() => simulate(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('bound')} label="Queue limit" print={formatBound} />
        <Knob of={bind('patienceS')} label="Client timeout" print={(time) => duration(time)} />
        <Knob of={bind('retries')} label="Retries per client" />
        <Knob of={bind('burst')} label="Burst load" print={formatRate} />
        <Knob of={bind('after')} label="Normal load" print={formatRate} />
        <Knob of={bind('capacity')} label="Server capacity" print={formatRate} />
      </Knobs>
      <ThroughputPlot seconds={seconds} state={state} />
      <QueuePlot seconds={seconds} state={state} />
      <Totals seconds={seconds} />
      <FigureSummary>{summarise(seconds, state)}</FigureSummary>
    </WidgetFrame>
  );
}

const timeAxis: Axis = {
  name: 'seconds',
  min: 0,
  max: timeline.end,
  ticks: [0, 20, 80, 120, 160, 200, 240, 280],
};
const toPoints = (seconds: readonly SecondStats[], of: (second: SecondStats) => number): Point[] =>
  seconds.map((second, index) => [index + 0.5, of(second)]);

/**
 * Puts a label below the last point near the line's maximum that leaves room for it. A line at zero gets
 * none.
 */
const labelFor = (name: string, points: readonly Point[]) => {
  const max = Math.max(...points.map(([, value]) => value));
  const at = points.findLast(([x, value]) => x < timeline.end * 0.9 && value > max * 0.9);
  return max < 1 ? {} : { name, at, side: 'below' as const };
};

function ThroughputPlot({ seconds, state }: { seconds: readonly SecondStats[]; state: State }) {
  const wasted = toPoints(seconds, (second) => second.wasted);
  const rejected = toPoints(seconds, (second) => second.rejected);
  const max = Math.max(state.capacity * 1.25, ...rejected.map(([, value]) => value));
  const y: Axis = { name: 'orders per second', min: 0, max: roundUp(max), print: exact };
  return (
    <Plot
      x={timeAxis}
      y={y}
      height={11}
      says="Orders per second that are served in time, served too late or rejected"
      marks={[
        {
          kind: 'area',
          points: [
            [timeline.from, y.max],
            [timeline.to, y.max],
          ],
          hue: 'soft',
          name: 'burst',
          at: [timeline.from, y.max * 0.93],
          side: 'right',
        },
        { kind: 'area', points: toPoints(seconds, ({ useful }) => useful), hue: 'own' },
        {
          kind: 'line',
          points: toPoints(seconds, ({ useful }) => useful),
          hue: 'own',
          name: 'in time',
          at: [1, state.after * 0.5],
        },
        { kind: 'line', points: wasted, hue: 'other', dash: true, ...labelFor('too late', wasted) },
        ...(state.bound > 0
          ? [{ kind: 'line', points: rejected, hue: 'third', ...labelFor('rejected', rejected) } as const]
          : []),
      ]}
    />
  );
}

function QueuePlot({ seconds, state }: { seconds: readonly SecondStats[]; state: State }) {
  const waiting = toPoints(seconds, ({ queue }) => queue);
  const timeoutLength = state.patienceS * state.capacity;
  const max = Math.max(timeoutLength * 1.3, ...waiting.map(([, value]) => value));
  return (
    <Plot
      x={timeAxis}
      y={{ name: 'orders in the queue', min: 0, max: roundUp(max), print: rounded }}
      height={8}
      says="Orders waiting in the queue"
      marks={[
        { kind: 'line', points: waiting, hue: 'ink' },
        {
          kind: 'rule',
          y: timeoutLength,
          hue: 'soft',
          dash: true,
          name: `above ${exact(timeoutLength)}: too late`,
          at: [timeline.end, timeoutLength + max * 0.07],
          side: 'left',
        },
      ]}
    />
  );
}

/** The total of each plotted series. */
function Totals({ seconds }: { seconds: readonly SecondStats[] }) {
  return (
    <Readouts
      values={[
        [
          'served in time',
          rounded(
            total(seconds, ({ useful }) => useful),
            3,
          ),
        ],
        [
          'served too late',
          rounded(
            total(seconds, ({ wasted }) => wasted),
            3,
          ),
        ],
        [
          'rejected',
          rounded(
            total(seconds, ({ rejected }) => rejected),
            3,
          ),
        ],
      ]}
    />
  );
}
