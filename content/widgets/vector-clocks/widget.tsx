import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment } from 'lockstep/figures/parts/lanes.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  stampEvents,
  script,
  violatesCausality,
  knobs,
  nodes,
  causalOrder,
  type StampedEvent,
  type State,
} from './model.ts';

const clocks = [
  ['wall', 'wall clocks'],
  ['lamport', 'Lamport timestamps'],
  ['vector', 'vector clocks'],
] as const;

/**
 * Three nodes that exchange messages: which events happen before, after or concurrently with a chosen one.
 */
export function VectorClocks(props: Start<typeof knobs>) {
  const widget = useWidget('vector-clocks', knobs, props);
  const { state, bind, set } = widget;
  const events = stampEvents(state.aheadMs);
  const chosen = events[state.event - 1] ?? (events[0] as StampedEvent);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Timestamps" options={clocks} value={state.clock} onChange={(clock) => set({ clock })} />
      <Knobs>
        <Knob
          of={bind('event')}
          label="Compare with event"
          print={(position) => script[position - 1]?.name ?? ''}
        />
        <Knob of={bind('aheadMs')} label="B’s clock" print={formatSkew} />
      </Knobs>
      <Diagram events={events} chosen={chosen} clock={state.clock} />
      <FigureSummary>{summarise(events, chosen, state)}</FigureSummary>
    </WidgetFrame>
  );
}

const formatSkew = (ms: number): string =>
  ms === 0 ? 'is accurate' : `is ${Math.abs(ms)} ms ${ms > 0 ? 'ahead' : 'behind'}`;

const formatTimestamp = ({ wall, lamport, vector }: StampedEvent, clock: State['clock']): string =>
  clock === 'wall' ? String(wall) : clock === 'lamport' ? String(lamport) : vector.join(' ');

const timeAxis: Axis = {
  name: 'true time in ms, which no node knows',
  min: 0,
  max: 265,
  ticks: [0, 50, 100, 150, 200, 250],
};

function Diagram({
  events,
  chosen,
  clock,
}: {
  events: readonly StampedEvent[];
  chosen: StampedEvent;
  clock: State['clock'];
}) {
  const moments = (event: StampedEvent): Moment[] => {
    const order = causalOrder(event, chosen);
    const wrong = clock === 'wall' && violatesCausality(event, chosen);
    const hue = order === 'same' ? 'ink' : wrong ? 'other' : order === 'concurrent' ? 'soft' : 'own';
    const look = wrong ? 'cross' : order === 'concurrent' ? 'ring' : 'disc';
    return [
      { at: event.at, hue, look, name: event.name },
      { at: event.at, hue, look, name: formatTimestamp(event, clock), side: 'below' },
    ];
  };
  const lanes = nodes.map((name): Lane => ({
    name,
    spans: [{ from: timeAxis.min, to: timeAxis.max, hue: 'soft', look: 'line' }],
    moments: events.filter(({ node }) => node === name).flatMap(moments),
  }));
  const arrows = events.flatMap((event): Arrow[] => {
    const sender = events.find(({ name }) => name === event.from);
    const end = (one: StampedEvent) => [nodes.indexOf(one.node), one.at] as const;
    return sender ? [{ from: end(sender), to: end(event), hue: 'ink' }] : [];
  });
  return (
    <div>
      <Lanes time={timeAxis} lanes={lanes} arrows={arrows} says={describeOrder(events, chosen)} height={4} />
      <p class="figure-key">
        Disc: happened before or after {chosen.name} · ring: concurrent · cross: the wall clocks contradict
        the causal order
      </p>
    </div>
  );
}

const formatNames = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? 'nothing') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

const namesWhere = (events: readonly StampedEvent[], test: (event: StampedEvent) => boolean): string[] =>
  events.filter(test).map(({ name }) => name);

function describeOrder(events: readonly StampedEvent[], chosen: StampedEvent): string {
  const namesWith = (order: ReturnType<typeof causalOrder>) =>
    formatNames(namesWhere(events, (event) => causalOrder(event, chosen) === order));
  return `Before ${chosen.name}: ${namesWith('before')}. After it: ${namesWith('after')}. Concurrent: ${namesWith('concurrent')}.`;
}

function summarise(events: readonly StampedEvent[], chosen: StampedEvent, { clock }: State): string {
  const concurrent = namesWhere(events, (event) => causalOrder(event, chosen) === 'concurrent');
  const wrong = namesWhere(events, (event) => violatesCausality(event, chosen));
  const verdicts = {
    wall:
      wrong.length > 0
        ? `The wall clocks put ${formatNames(wrong)} in the wrong order.`
        : 'The wall clocks happen to agree with this order.',
    lamport:
      concurrent.length > 0
        ? 'Lamport timestamps never contradict this order, but they cannot show which events are concurrent.'
        : 'The Lamport timestamps agree with this order.',
    vector:
      'Vector clocks capture this order exactly: an earlier event’s vector is less than or equal in every entry.',
  };
  return `${describeOrder(events, chosen)} ${verdicts[clock]}`;
}
