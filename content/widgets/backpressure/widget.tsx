import { useMemo } from 'preact/hooks';
import { roundUp, type Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, exact, rounded } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { history, knobs, times, type Second, type State } from './model.ts';
import { sentence, total } from './say.ts';

const rate = (value: number) => `${exact(value)}/s`;
const places = (value: number) => (value === 0 ? 'none' : exact(value));

/** A burst, the backlog that it leaves, and the work wasted on clients that have timed out. */
export function QueueBackpressure(start: Start<typeof knobs>) {
  const widget = useWidget('backpressure', knobs, start);
  const { state, bind } = widget;
  const seconds = useMemo(() => history(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('bound')} label="Queue limit" print={places} />
        <Knob of={bind('patienceS')} label="Buyers give up after" print={(time) => duration(time)} />
        <Knob of={bind('retries')} label="Retries per buyer" />
        <Knob of={bind('burst')} label="Orders in the burst" print={rate} />
        <Knob of={bind('after')} label="Orders otherwise" print={rate} />
        <Knob of={bind('capacity')} label="Server handles" print={rate} />
      </Knobs>
      <Work seconds={seconds} state={state} />
      <Queue seconds={seconds} state={state} />
      <Totals seconds={seconds} />
      <Said>{sentence(seconds, state)}</Said>
    </WidgetFrame>
  );
}

const clock: Axis = { name: 'seconds', min: 0, max: times.end, ticks: [0, 20, 80, 120, 160, 200, 240, 280] };
const pointsOf = (seconds: readonly Second[], of: (second: Second) => number): Point[] =>
  seconds.map((second, index) => [index + 0.5, of(second)]);

/**
 * Puts a label below the last point near the line's maximum that leaves room for it. A line at zero gets
 * none.
 */
const wordAt = (name: string, points: readonly Point[]) => {
  const most = Math.max(...points.map(([, value]) => value));
  const at = points.findLast(([x, value]) => x < times.end * 0.9 && value > most * 0.9);
  return most < 1 ? {} : { name, at, side: 'below' as const };
};

function Work({ seconds, state }: { seconds: readonly Second[]; state: State }) {
  const wasted = pointsOf(seconds, (second) => second.wasted);
  const refused = pointsOf(seconds, (second) => second.refused);
  const most = Math.max(state.capacity * 1.25, ...refused.map(([, value]) => value));
  const y: Axis = { name: 'orders a second', min: 0, max: roundUp(most), print: exact };
  return (
    <Plot
      x={clock}
      y={y}
      height={11}
      says="Orders that are served in time, served too late and refused, second by second"
      marks={[
        {
          kind: 'area',
          points: [
            [times.from, y.max],
            [times.to, y.max],
          ],
          hue: 'soft',
          name: 'burst',
          at: [times.from, y.max * 0.93],
          side: 'right',
        },
        { kind: 'area', points: pointsOf(seconds, ({ useful }) => useful), hue: 'own' },
        {
          kind: 'line',
          points: pointsOf(seconds, ({ useful }) => useful),
          hue: 'own',
          name: 'in time',
          at: [1, state.after * 0.5],
        },
        { kind: 'line', points: wasted, hue: 'other', dash: true, ...wordAt('too late', wasted) },
        ...(state.bound > 0
          ? [{ kind: 'line', points: refused, hue: 'third', ...wordAt('refused', refused) } as const]
          : []),
      ]}
    />
  );
}

function Queue({ seconds, state }: { seconds: readonly Second[]; state: State }) {
  const waiting = pointsOf(seconds, ({ queue }) => queue);
  const inTime = state.patienceS * state.capacity;
  const most = Math.max(inTime * 1.3, ...waiting.map(([, value]) => value));
  return (
    <Plot
      x={clock}
      y={{ name: 'orders in the queue', min: 0, max: roundUp(most), print: rounded }}
      height={8}
      says="Orders waiting in the queue"
      marks={[
        { kind: 'line', points: waiting, hue: 'ink' },
        {
          kind: 'rule',
          y: inTime,
          hue: 'soft',
          dash: true,
          name: `above ${exact(inTime)}: too late`,
          at: [times.end, inTime + most * 0.07],
          side: 'left',
        },
      ]}
    />
  );
}

/** The total of each plotted series. */
function Totals({ seconds }: { seconds: readonly Second[] }) {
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
          'refused at once',
          rounded(
            total(seconds, ({ refused }) => refused),
            3,
          ),
        ],
      ]}
    />
  );
}
