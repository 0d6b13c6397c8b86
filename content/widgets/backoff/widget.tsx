import { useMemo } from 'preact/hooks';
import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, exact, percent } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  capacity,
  course,
  endS,
  knobs,
  outageS,
  refusal,
  secondOf,
  type Course,
  type State,
} from './model.ts';

const pauses = [
  ['fixed', '1 s each time'],
  ['doubled', '1, 2, 4, then 8 s'],
] as const;

/** A thundering herd after an outage: the request rate, and the time until all clients have reconnected. */
export function Backoff(start: Start<typeof knobs>) {
  const widget = useWidget('backoff', knobs, start);
  const { state, bind, set } = widget;
  const own = useMemo(() => course(state), [state]);
  const other = useMemo(() => course({ ...state, pause: otherThan(state) }), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Pause between tries"
        options={pauses}
        value={state.pause}
        onChange={(pause) => set({ pause })}
      />
      <Knobs>
        <Knob of={bind('jitter')} label="Jitter" print={(share) => `± ${percent(share / 100)}`} />
        <Knob of={bind('clients')} label="Clients" />
      </Knobs>
      <Requests of={own} />
      <Connected state={state} own={own} other={other} />
      <Readouts
        values={[
          ['all are back', own.overS === Infinity ? 'never' : `after ${duration(own.overS, 2)}`],
          ['requests from each client', own.tries === Infinity ? 'no end' : exact(Math.round(own.tries))],
        ]}
      />
      <Said>{sentence(state, own, other)}</Said>
    </WidgetFrame>
  );
}

const pauseOf = (pause: State['pause']): string => `${pause} pauses`;
const otherThan = ({ pause }: State): State['pause'] => (pause === 'fixed' ? 'doubled' : 'fixed');

const gutter = 8;
const clock: Axis = { name: 'seconds', min: 0, max: endS, ticks: [0, 10, 20, 30, 40, 50, 60] };
const requests: Axis = {
  name: 'requests in a tenth of a second',
  min: 10,
  max: 200_000,
  log: true,
  print: exact,
};

function Requests({ of: { ticks } }: { of: Course }) {
  const bars = ticks
    .map(({ sent }, tick) => [secondOf(tick), secondOf(tick + 1), sent] as const)
    .filter(([from, , sent]) => from < endS && sent > requests.min);
  return (
    <Plot
      x={clock}
      y={requests}
      height={12}
      gutter={gutter}
      says="Requests that reach the server in each tenth of a second"
      marks={[
        { ...outage(requests), name: 'outage', at: [outageS, 100_000], side: 'right' },
        { kind: 'bars', bars, hue: 'other' },
        {
          kind: 'rule',
          y: capacity,
          hue: 'own',
          name: `up to ${exact(capacity)}: all connected`,
          side: 'left',
        },
        {
          kind: 'rule',
          y: capacity / refusal,
          hue: 'ink',
          dash: true,
          name: `above ${exact(capacity / refusal)}: all refused`,
          side: 'left',
        },
      ]}
    />
  );
}

function Connected({ state, own, other }: { state: State; own: Course; other: Course }) {
  const share: Axis = { name: 'clients that are back', min: 0, max: 1, ticks: [0, 0.5, 1], print: percent };
  const points = ({ ticks }: Course): Point[] => {
    const curve = ticks.map(({ connected }, tick): Point => [secondOf(tick), connected / state.clients]);
    const seen = curve.filter(([at]) => at <= endS);
    return [...seen, [endS, seen.at(-1)?.[1] ?? 0]];
  };
  const half = points(other).find(([at, back]) => back > 0.4 && at < 0.6 * endS);
  return (
    <Plot
      x={clock}
      y={share}
      height={6}
      gutter={gutter}
      says="The share of clients that are connected again"
      marks={[
        outage(share),
        {
          kind: 'line',
          points: points(other),
          hue: 'soft',
          dash: true,
          name: pauseOf(otherThan(state)),
          at: half ? [half[0] + 1, 0.25] : [endS, 0.2],
          side: half ? 'right' : 'left',
        },
        { kind: 'line', points: points(own), hue: 'own' },
      ]}
    />
  );
}

const outage = (y: Axis) =>
  ({
    kind: 'area',
    points: [
      [0, y.max],
      [outageS, y.max],
    ],
    hue: 'soft',
  }) as const;

function sentence(state: State, own: Course, other: Course): string {
  const all = exact(state.clients);
  const otherwise = pauseOf(otherThan(state));
  const instead = other.overS === Infinity ? 'for ever' : duration(other.overS, 2);
  if (own.overS < Infinity)
    return `The last of ${all} clients is back ${duration(own.overS, 2)} after the outage. With ${otherwise}, it would take ${instead}.`;
  const why = `The server is back, and connects nobody: so many of the ${all} clients ask at once that it has only time to refuse them.`;
  return other.overS === Infinity
    ? `${why} With ${otherwise}, it is the same.`
    : `${why} With ${otherwise}, all are back after ${instead}.`;
}
