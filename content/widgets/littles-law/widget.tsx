import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Crowd } from 'lockstep/figures/parts/crowd.tsx';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, exact, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { maxThroughput, knobs, steadyState, type State, type SteadyState } from './model.ts';
import { describeCurve, explainUnboundedQueue } from './summary.ts';

const randomnessOptions = [
  ['both', 'arrivals and service time'],
  ['arrivals', 'arrivals only'],
  ['nothing', 'nothing'],
] as const;

/** Little's law: the number of requests in the system, and how response time grows with utilisation. */
export function LittlesLaw(props: Start<typeof knobs>) {
  const widget = useWidget('littles-law', knobs, props);
  const { state, bind } = widget;
  const current = steadyState(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Arrivals per second" />
        <Knob of={bind('serviceMs')} label="Service time" print={(ms) => duration(ms / 1000)} />
        <Knob of={bind('workers')} label="Workers" />
      </Knobs>
      <Choice
        label="What varies"
        options={randomnessOptions}
        value={state.varies}
        onChange={(varies) => widget.set({ varies })}
      />
      <ResponseTimePlot state={state} current={current} />
      <Crowd
        groups={[
          { name: 'being served', count: current.inService, hue: 'own' },
          { name: 'waiting', count: current.inSystem - current.inService, hue: 'other', look: 'ring' },
        ]}
      />
      <FigureSummary>{summarise(state, current)}</FigureSummary>
    </WidgetFrame>
  );
}

function summarise(state: State, { utilisation, responseTime, inSystem }: SteadyState) {
  if (!Number.isFinite(responseTime)) return explainUnboundedQueue(state);
  return (
    <>
      {state.workers === 1 ? 'The worker is' : 'The workers are'} busy {percent(utilisation)} of the time.{' '}
      <strong>L = λ W:</strong> {exact(state.rate)} per second × {duration(responseTime)} ={' '}
      <strong>{rounded(inSystem, 3)} in flight</strong>.
    </>
  );
}

/** Plots response time against arrival rate. */
function ResponseTimePlot({ state, current }: { state: State; current: SteadyState }) {
  const capacity = maxThroughput(state);
  const service = state.serviceMs / 1000;
  const yMax = roundUp(
    Math.max(20 * service, Number.isFinite(current.responseTime) ? current.responseTime * 1.1 : 0),
  );
  const x: Axis = { name: 'arrivals per second', min: 0, max: capacity * 1.3, print: exact };
  const y: Axis = { name: 'mean response time', min: 0, max: yMax, print: (value) => duration(value) };
  return (
    <Plot
      x={x}
      y={y}
      says={describeCurve(state)}
      marks={[
        {
          kind: 'rule',
          x: capacity,
          hue: 'soft',
          dash: true,
          name: `limit: ${rounded(capacity, 3)}`,
          side: 'right',
          at: [capacity, yMax * 0.94],
        },
        { kind: 'line', points: curve(state, capacity), hue: 'own' },
        {
          kind: 'dot',
          x: state.rate,
          y: current.responseTime,
          hue: 'own',
          name: duration(current.responseTime),
          side: 'left',
        },
      ]}
    />
  );
}

/** Samples more densely near the capacity, where the curve bends. */
const curve = (state: State, capacity: number): Point[] =>
  Array.from({ length: 120 }, (_, index): Point => {
    const rate = capacity * (1 - (1 - index / 119.5) ** 2);
    return [rate, steadyState({ ...state, rate }).responseTime];
  });
