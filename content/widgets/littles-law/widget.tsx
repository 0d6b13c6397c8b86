import { roundUp, type Axis } from '../../../src/figures/parts/axis.ts';
import { Crowd } from '../../../src/figures/parts/crowd.tsx';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { duration, exact, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { capacityOf, knobs, steady, type State, type Steady } from './model.ts';
import { curveSays, endless } from './say.ts';

const chances = [
  ['both', 'arrivals and work'],
  ['arrivals', 'arrivals only'],
  ['nothing', 'nothing'],
] as const;

/** Little's law: the number of requests in the system, and how response time grows with utilisation. */
export function LittlesLaw(start: Start<typeof knobs>) {
  const widget = useWidget('littles-law', knobs, start);
  const { state, bind } = widget;
  const now = steady(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Arrivals per second" />
        <Knob of={bind('serviceMs')} label="Work per request" print={(ms) => duration(ms / 1000)} />
        <Knob of={bind('workers')} label="Workers" />
      </Knobs>
      <Choice
        label="What varies"
        options={chances}
        value={state.varies}
        onChange={(varies) => widget.set({ varies })}
      />
      <Curve state={state} now={now} />
      <Crowd
        groups={[
          { name: 'being served', count: now.atWork, hue: 'own' },
          { name: 'waiting', count: now.inside - now.atWork, hue: 'other', look: 'ring' },
        ]}
      />
      <Said>{sentence(state, now)}</Said>
    </WidgetFrame>
  );
}

function sentence(state: State, { busy, time, inside }: Steady) {
  if (!Number.isFinite(time)) return endless(state);
  return (
    <>
      {state.workers === 1 ? 'The worker is' : 'The workers are'} busy {percent(busy)} of the time.{' '}
      <strong>L = λ W:</strong> {exact(state.rate)} a second × {duration(time)} ={' '}
      <strong>{rounded(inside, 3)} inside</strong>.
    </>
  );
}

/** Plots response time against arrival rate. */
function Curve({ state, now }: { state: State; now: Steady }) {
  const capacity = capacityOf(state);
  const service = state.serviceMs / 1000;
  const highest = roundUp(Math.max(20 * service, Number.isFinite(now.time) ? now.time * 1.1 : 0));
  const x: Axis = { name: 'arrivals per second', min: 0, max: capacity * 1.3, print: exact };
  const y: Axis = { name: 'mean response time', min: 0, max: highest, print: (value) => duration(value) };
  return (
    <Plot
      x={x}
      y={y}
      says={curveSays(state)}
      marks={[
        {
          kind: 'rule',
          x: capacity,
          hue: 'soft',
          dash: true,
          name: `limit: ${rounded(capacity, 3)}`,
          side: 'right',
          at: [capacity, highest * 0.94],
        },
        { kind: 'line', points: curve(state, capacity), hue: 'own' },
        { kind: 'dot', x: state.rate, y: now.time, hue: 'own', name: duration(now.time), side: 'left' },
      ]}
    />
  );
}

/** Samples more densely near the capacity, where the curve bends. */
const curve = (state: State, capacity: number): Point[] =>
  Array.from({ length: 120 }, (_, index): Point => {
    const rate = capacity * (1 - (1 - index / 119.5) ** 2);
    return [rate, steady({ ...state, rate }).time];
  });
