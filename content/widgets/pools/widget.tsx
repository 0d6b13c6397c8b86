import { Crowd } from '../../../src/figures/parts/crowd.tsx';
import { duration, rounded } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, pools } from './model.ts';
import { sentence } from './say.ts';

const ms = (value: number) => duration(value / 1000, 2);

/** A thread pool in front of a connection pool: where requests queue, and which pool is the bottleneck. */
export function Pools(start: Start<typeof knobs>) {
  const widget = useWidget('pools', knobs, start);
  const { state, bind } = widget;
  const outcome = pools(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Requests per second" />
        <Knob of={bind('elsewhereMs')} label="Time outside database" print={ms} />
        <Knob of={bind('databaseMs')} label="Time in database" print={ms} />
        <Knob of={bind('threads')} label="Threads" />
        <Knob of={bind('connections')} label="Connections" />
      </Knobs>
      <Crowd
        most={240}
        groups={[
          { name: 'waiting for a thread', count: outcome.outside, hue: 'other', look: 'cross' },
          {
            name: 'have a thread, waiting for a connection',
            count: outcome.waiting,
            hue: 'other',
            look: 'ring',
          },
          { name: 'using a connection', count: outcome.connected, hue: 'own' },
          { name: 'working outside the database', count: outcome.working, hue: 'third' },
          { name: 'idle threads', count: outcome.free, hue: 'soft', look: 'ring' },
        ]}
      />
      <Readouts
        values={[
          ['finished per second', rounded(outcome.done, 3)],
          ['connections needed', rounded(outcome.connectionsNeeded, 3)],
          ['threads needed', rounded((state.rate * (state.elsewhereMs + state.databaseMs)) / 1000, 3)],
        ]}
      />
      <Said>{sentence(state, outcome)}</Said>
    </WidgetFrame>
  );
}
