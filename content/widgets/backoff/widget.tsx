import { useMemo } from 'preact/hooks';
import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, exact, percent } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  capacity,
  simulate,
  endS,
  knobs,
  outageS,
  rejectionCost,
  tickToSeconds,
  type Simulation,
  type State,
} from './model.ts';

const pauses = [
  ['fixed', '1 s each time'],
  ['doubled', '1, 2, 4, then 8 s'],
] as const;

/** A thundering herd after an outage: the request rate, and the time until all clients have reconnected. */
export function Backoff(props: Start<typeof knobs>) {
  const widget = useWidget('backoff', knobs, props);
  const { state, bind, set } = widget;
  const chosen = useMemo(() => simulate(state), [state]);
  const other = useMemo(() => simulate({ ...state, pause: otherPolicy(state) }), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Retry delay" options={pauses} value={state.pause} onChange={(pause) => set({ pause })} />
      <Knobs>
        <Knob of={bind('jitter')} label="Jitter" print={(share) => `± ${percent(share / 100)}`} />
        <Knob of={bind('clients')} label="Clients" />
      </Knobs>
      <RequestPlot of={chosen} />
      <ConnectedPlot state={state} chosen={chosen} other={other} />
      <Readouts
        values={[
          [
            'all reconnected',
            chosen.recoveryS === Infinity ? 'never' : `after ${duration(chosen.recoveryS, 2)}`,
          ],
          [
            'requests per client',
            chosen.requestsPerClient === Infinity ? 'unbounded' : exact(Math.round(chosen.requestsPerClient)),
          ],
        ]}
      />
      <FigureSummary>{summarise(state, chosen, other)}</FigureSummary>
    </WidgetFrame>
  );
}

const policyLabel = (pause: State['pause']): string =>
  pause === 'fixed' ? 'fixed delays' : 'exponential backoff';
const otherPolicy = ({ pause }: State): State['pause'] => (pause === 'fixed' ? 'doubled' : 'fixed');

const gutter = 8;
const timeAxis: Axis = { name: 'seconds', min: 0, max: endS, ticks: [0, 10, 20, 30, 40, 50, 60] };
const requestAxis: Axis = {
  name: 'requests per 100 ms',
  min: 10,
  max: 200_000,
  log: true,
  print: exact,
};

function RequestPlot({ of: { ticks } }: { of: Simulation }) {
  const bars = ticks
    .map(({ sent }, tick) => [tickToSeconds(tick), tickToSeconds(tick + 1), sent] as const)
    .filter(([from, , sent]) => from < endS && sent > requestAxis.min);
  return (
    <Plot
      x={timeAxis}
      y={requestAxis}
      height={12}
      gutter={gutter}
      says="Requests that reach the server in each 100 ms interval"
      marks={[
        { ...outageMark(requestAxis), name: 'outage', at: [outageS, 100_000], side: 'right' },
        { kind: 'bars', bars, hue: 'other' },
        {
          kind: 'rule',
          y: capacity,
          hue: 'own',
          name: `up to ${exact(capacity)}: all accepted`,
          side: 'left',
        },
        {
          kind: 'rule',
          y: capacity / rejectionCost,
          hue: 'ink',
          dash: true,
          name: `above ${exact(capacity / rejectionCost)}: all rejected`,
          side: 'left',
        },
      ]}
    />
  );
}

function ConnectedPlot({ state, chosen, other }: { state: State; chosen: Simulation; other: Simulation }) {
  const shareAxis: Axis = {
    name: 'clients reconnected',
    min: 0,
    max: 1,
    ticks: [0, 0.5, 1],
    print: percent,
  };
  const points = ({ ticks }: Simulation): Point[] => {
    const curve = ticks.map(({ connected }, tick): Point => [tickToSeconds(tick), connected / state.clients]);
    const visible = curve.filter(([at]) => at <= endS);
    return [...visible, [endS, visible.at(-1)?.[1] ?? 0]];
  };
  const half = points(other).find(([at, back]) => back > 0.4 && at < 0.6 * endS);
  return (
    <Plot
      x={timeAxis}
      y={shareAxis}
      height={6}
      gutter={gutter}
      says="The share of clients that have reconnected"
      marks={[
        outageMark(shareAxis),
        {
          kind: 'line',
          points: points(other),
          hue: 'soft',
          dash: true,
          name: policyLabel(otherPolicy(state)),
          at: half ? [half[0] + 1, 0.25] : [endS, 0.2],
          side: half ? 'right' : 'left',
        },
        { kind: 'line', points: points(chosen), hue: 'own' },
      ]}
    />
  );
}

const outageMark = (y: Axis) =>
  ({
    kind: 'area',
    points: [
      [0, y.max],
      [outageS, y.max],
    ],
    hue: 'soft',
  }) as const;

function summarise(state: State, chosen: Simulation, other: Simulation): string {
  const all = exact(state.clients);
  const otherLabel = policyLabel(otherPolicy(state));
  const otherRecovery = other.recoveryS === Infinity ? 'forever' : duration(other.recoveryS, 2);
  if (chosen.recoveryS < Infinity)
    return `The last of ${all} clients reconnects ${duration(chosen.recoveryS, 2)} after the outage. With ${otherLabel}, it would take ${otherRecovery}.`;
  const why = `The server is back, but no client can connect: so many of the ${all} clients retry together that it spends all of its time rejecting them.`;
  return other.recoveryS === Infinity
    ? `${why} With ${otherLabel}, the result is the same.`
    : `${why} With ${otherLabel}, all clients reconnect within ${otherRecovery}.`;
}
