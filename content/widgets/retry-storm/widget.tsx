import { useMemo } from 'preact/hooks';
import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, exact, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  capacity,
  endS,
  simulate,
  knobs,
  timeoutS,
  recoveryTime,
  spike,
  amplifiedLoad,
  type SecondStats,
  type State,
} from './model.ts';

const guards = [
  ['none', 'none'],
  ['budget', 'a retry budget of 10 %'],
  ['breaker', 'a circuit breaker'],
] as const;

/** A ten-second load spike, and whether the system recovers while clients retry. */
export function RetryStorm(props: Start<typeof knobs>) {
  const widget = useWidget('retry-storm', knobs, props);
  const { state, bind, set } = widget;
  const seconds = useMemo(() => simulate(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Client protection"
        options={guards}
        value={state.guard}
        onChange={(guard) => set({ guard })}
      />
      <Knobs>
        <Knob of={bind('load')} label="Base load" print={(rate) => `${exact(rate)}/s`} />
        <Knob of={bind('tries')} label="Attempts per request" />
        <Knob
          of={bind('bound')}
          label="Queue limit"
          print={(length) => (length === 0 ? 'none' : exact(length))}
        />
      </Knobs>
      <GoodputPlot seconds={seconds} />
      <QueuePlot seconds={seconds} />
      <FigureSummary>{summarise(state, recoveryTime(state, seconds))}</FigureSummary>
    </WidgetFrame>
  );
}

const timeAxis: Axis = { name: 'seconds', min: 0, max: endS, ticks: [0, 15, 30, 60, 90, 120] };
const toPoints = (seconds: readonly SecondStats[], of: (second: SecondStats) => number): Point[] =>
  seconds.map((second, index) => [index + 0.5, of(second)]);

function GoodputPlot({ seconds }: { seconds: readonly SecondStats[] }) {
  const sent = toPoints(seconds, (second) => second.sent);
  const max = Math.max(capacity * 1.4, ...sent.map(([, rate]) => rate));
  const y: Axis = { name: 'requests per second', min: 0, max: roundUp(max), print: exact };
  const inTime = toPoints(seconds, (second) => second.inTime);
  return (
    <Plot
      x={timeAxis}
      y={y}
      height={12}
      says="Requests sent and requests served in time, for each second"
      marks={[
        {
          kind: 'area',
          points: [
            [spike.from, y.max],
            [spike.to, y.max],
          ],
          hue: 'soft',
          name: 'spike',
          at: [spike.to, y.max * 0.93],
          side: 'right',
        },
        { kind: 'rule', y: capacity, hue: 'soft', dash: true },
        { kind: 'area', points: inTime, hue: 'own' },
        {
          kind: 'line',
          points: inTime,
          hue: 'own',
          name: 'served in time',
          at: [endS, (inTime.at(-1)?.[1] ?? 0) + y.max * 0.06],
          side: 'left',
        },
        {
          kind: 'line',
          points: sent,
          hue: 'other',
          dash: true,
          name: 'sent, including retries',
          at: [endS, (sent.at(-1)?.[1] ?? 0) + y.max * 0.14],
          side: 'left',
        },
      ]}
    />
  );
}

function QueuePlot({ seconds }: { seconds: readonly SecondStats[] }) {
  const waiting = toPoints(seconds, ({ queue }) => queue);
  const inTime = capacity * timeoutS;
  const max = Math.max(inTime * 1.5, ...waiting.map(([, length]) => length));
  return (
    <Plot
      x={timeAxis}
      y={{ name: 'requests in the queue', min: 0, max: roundUp(max), print: rounded }}
      height={7}
      says="Requests waiting in the queue"
      marks={[
        { kind: 'line', points: waiting, hue: 'ink' },
        {
          kind: 'rule',
          y: inTime,
          hue: 'soft',
          dash: true,
          name: max < 20 * inTime ? `above ${exact(inTime)}: too late` : undefined,
          at: [endS, inTime + max * 0.09],
          side: 'left',
        },
      ]}
    />
  );
}

function summarise(state: State, recoveryS: number): string {
  const { load, tries, guard } = state;
  const sent = exact(amplifiedLoad(state));
  const sum =
    guard === 'none'
      ? `${exact(load)} × ${tries} = ${sent} requests per second`
      : `${sent} requests per second, including retries,`;
  if (recoveryS === Infinity) {
    const comparison = amplifiedLoad(state) > capacity ? 'exceeds' : 'equals';
    return `The system never recovers on its own. No request is served in time, and the load of ${sum} ${comparison} the server’s capacity of ${exact(capacity)}.`;
  }
  if (recoveryS === 0) return 'The system recovers as soon as the spike ends.';
  return `The system recovers ${duration(recoveryS, 2)} after the spike ends.`;
}
