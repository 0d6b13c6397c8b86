import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment } from '../../../src/figures/parts/lanes.tsx';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  eventsOf,
  history,
  isWrongByClock,
  knobs,
  machines,
  relation,
  type Event,
  type State,
} from './model.ts';

const clocks = [
  ['wall', 'clock time'],
  ['lamport', 'Lamport numbers'],
  ['vector', 'vector clocks'],
] as const;

/**
 * Three nodes that exchange messages: which events happen before, after or concurrently with a chosen one.
 */
export function VectorClocks(start: Start<typeof knobs>) {
  const widget = useWidget('vector-clocks', knobs, start);
  const { state, bind, set } = widget;
  const events = eventsOf(state.aheadMs);
  const chosen = events[state.event - 1] ?? (events[0] as Event);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Written at each event"
        options={clocks}
        value={state.clock}
        onChange={(clock) => set({ clock })}
      />
      <Knobs>
        <Knob
          of={bind('event')}
          label="Compare with event"
          print={(place) => history[place - 1]?.name ?? ''}
        />
        <Knob of={bind('aheadMs')} label="B’s clock" print={tellAhead} />
      </Knobs>
      <Picture events={events} chosen={chosen} clock={state.clock} />
      <Said>{sentence(events, chosen, state)}</Said>
    </WidgetFrame>
  );
}

const tellAhead = (ms: number): string =>
  ms === 0 ? 'is right' : `is ${Math.abs(ms)} ms ${ms > 0 ? 'ahead' : 'behind'}`;

const stampOf = ({ wall, lamport, vector }: Event, clock: State['clock']): string =>
  clock === 'wall' ? String(wall) : clock === 'lamport' ? String(lamport) : vector.join(' ');

const time: Axis = {
  name: 'true time in ms, which no machine knows',
  min: 0,
  max: 265,
  ticks: [0, 50, 100, 150, 200, 250],
};

function Picture({
  events,
  chosen,
  clock,
}: {
  events: readonly Event[];
  chosen: Event;
  clock: State['clock'];
}) {
  const moments = (event: Event): Moment[] => {
    const is = relation(event, chosen);
    const wrong = clock === 'wall' && isWrongByClock(event, chosen);
    const hue = is === 'same' ? 'ink' : wrong ? 'other' : is === 'neither' ? 'soft' : 'own';
    const look = wrong ? 'cross' : is === 'neither' ? 'ring' : 'disc';
    return [
      { at: event.at, hue, look, name: event.name },
      { at: event.at, hue, look, name: stampOf(event, clock), side: 'below' },
    ];
  };
  const lanes = machines.map((name): Lane => ({
    name,
    spans: [{ from: time.min, to: time.max, hue: 'soft', look: 'line' }],
    moments: events.filter(({ on }) => on === name).flatMap(moments),
  }));
  const arrows = events.flatMap((event): Arrow[] => {
    const sender = events.find(({ name }) => name === event.from);
    const end = (one: Event) => [machines.indexOf(one.on), one.at] as const;
    return sender ? [{ from: end(sender), to: end(event), hue: 'ink' }] : [];
  });
  return (
    <div>
      <Lanes time={time} lanes={lanes} arrows={arrows} says={tell(events, chosen)} height={4} />
      <p class="figure-key">
        Disc: before or after {chosen.name} for certain · ring: neither · cross: the clocks say the opposite
        of the truth
      </p>
    </div>
  );
}

const list = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? 'nothing') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

const named = (events: readonly Event[], test: (event: Event) => boolean): string[] =>
  events.filter(test).map(({ name }) => name);

function tell(events: readonly Event[], chosen: Event): string {
  const those = (is: ReturnType<typeof relation>) =>
    list(named(events, (event) => relation(event, chosen) === is));
  return `Before ${chosen.name}: ${those('before')}. After it: ${those('after')}. Neither: ${those('neither')}.`;
}

function sentence(events: readonly Event[], chosen: Event, { clock }: State): string {
  const neither = named(events, (event) => relation(event, chosen) === 'neither');
  const wrong = named(events, (event) => isWrongByClock(event, chosen));
  const judged = {
    wall:
      wrong.length > 0
        ? `The clocks put ${list(wrong)} on the wrong side.`
        : 'The clocks happen to agree with that.',
    lamport:
      neither.length > 0
        ? `The numbers never contradict that, but they order ${list(neither)} as well, where there is no order.`
        : 'The numbers agree with that.',
    vector: 'The vectors say exactly that: before is smaller or equal in every place.',
  };
  return `${tell(events, chosen)} ${judged[clock]}`;
}
