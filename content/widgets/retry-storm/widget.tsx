import { useMemo } from 'preact/hooks';
import { roundUp, type Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, exact, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  capacity,
  endS,
  history,
  knobs,
  limitS,
  recovery,
  spike,
  whileFailing,
  type Second,
  type State,
} from './model.ts';

const guards = [
  ['none', 'nothing'],
  ['budget', 'a retry budget of 10 %'],
  ['breaker', 'a circuit breaker'],
] as const;

/** A ten-second load spike, and whether the system recovers while clients retry. */
export function RetryStorm(start: Start<typeof knobs>) {
  const widget = useWidget('retry-storm', knobs, start);
  const { state, bind, set } = widget;
  const seconds = useMemo(() => history(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Clients have"
        options={guards}
        value={state.guard}
        onChange={(guard) => set({ guard })}
      />
      <Knobs>
        <Knob of={bind('load')} label="Requests otherwise" print={(rate) => `${exact(rate)}/s`} />
        <Knob of={bind('tries')} label="Tries for each" />
        <Knob
          of={bind('bound')}
          label="Queue limit"
          print={(places) => (places === 0 ? 'none' : exact(places))}
        />
      </Knobs>
      <Answers seconds={seconds} />
      <Queue seconds={seconds} />
      <Said>{sentence(state, recovery(state, seconds))}</Said>
    </WidgetFrame>
  );
}

const clock: Axis = { name: 'seconds', min: 0, max: endS, ticks: [0, 15, 30, 60, 90, 120] };
const pointsOf = (seconds: readonly Second[], of: (second: Second) => number): Point[] =>
  seconds.map((second, index) => [index + 0.5, of(second)]);

function Answers({ seconds }: { seconds: readonly Second[] }) {
  const sent = pointsOf(seconds, (second) => second.sent);
  const most = Math.max(capacity * 1.4, ...sent.map(([, rate]) => rate));
  const y: Axis = { name: 'requests a second', min: 0, max: roundUp(most), print: exact };
  const inTime = pointsOf(seconds, (second) => second.inTime);
  return (
    <Plot
      x={clock}
      y={y}
      height={12}
      says="Requests sent and answers in time, second by second"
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
          name: 'answered in time',
          at: [endS, (inTime.at(-1)?.[1] ?? 0) + y.max * 0.06],
          side: 'left',
        },
        {
          kind: 'line',
          points: sent,
          hue: 'other',
          dash: true,
          name: 'sent, with retries',
          at: [endS, (sent.at(-1)?.[1] ?? 0) + y.max * 0.14],
          side: 'left',
        },
      ]}
    />
  );
}

function Queue({ seconds }: { seconds: readonly Second[] }) {
  const waiting = pointsOf(seconds, ({ queue }) => queue);
  const inTime = capacity * limitS;
  const most = Math.max(inTime * 1.5, ...waiting.map(([, places]) => places));
  return (
    <Plot
      x={clock}
      y={{ name: 'requests in the queue', min: 0, max: roundUp(most), print: rounded }}
      height={7}
      says="Requests waiting in the queue"
      marks={[
        { kind: 'line', points: waiting, hue: 'ink' },
        {
          kind: 'rule',
          y: inTime,
          hue: 'soft',
          dash: true,
          name: most < 20 * inTime ? `above ${exact(inTime)}: too late` : undefined,
          at: [endS, inTime + most * 0.09],
          side: 'left',
        },
      ]}
    />
  );
}

function sentence(state: State, after: number): string {
  const { load, tries, guard } = state;
  const sent = exact(whileFailing(state));
  const sum =
    guard === 'none'
      ? `${exact(load)} × ${tries} = ${sent} requests a second`
      : `${sent} requests a second, retries included,`;
  if (after === Infinity) {
    const much = whileFailing(state) > capacity ? 'more than' : 'all of';
    return `It never recovers by itself. Nobody is answered in time, and ${sum} are ${much} the ${exact(capacity)} that the server can do.`;
  }
  if (after === 0) return 'As soon as the spike is over, every answer is in time again.';
  return `${duration(after, 2)} after the spike, every answer is in time again.`;
}
