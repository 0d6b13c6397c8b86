import { Crowd } from 'lockstep/figures/parts/crowd.tsx';
import { duration, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, poolUsage } from './model.ts';
import { summarise } from './summary.ts';

const formatMs = (value: number) => duration(value / 1000, 2);

/** A thread pool in front of a connection pool: where requests queue, and which pool is the bottleneck. */
export function Pools(props: Start<typeof knobs>) {
  const widget = useWidget('pools', knobs, props);
  const { state, bind } = widget;
  const usage = poolUsage(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('rate')} label="Requests per second" />
        <Knob of={bind('elsewhereMs')} label="Time outside database" print={formatMs} />
        <Knob of={bind('databaseMs')} label="Time in database" print={formatMs} />
        <Knob of={bind('threads')} label="Threads" />
        <Knob of={bind('connections')} label="Connections" />
      </Knobs>
      <Crowd
        most={240}
        groups={[
          { name: 'waiting for a thread', count: usage.queued, hue: 'other', look: 'cross' },
          {
            name: 'holding a thread, waiting for a connection',
            count: usage.waiting,
            hue: 'other',
            look: 'ring',
          },
          { name: 'using a connection', count: usage.connectionsInUse, hue: 'own' },
          { name: 'working outside the database', count: usage.working, hue: 'third' },
          { name: 'idle threads', count: usage.idleThreads, hue: 'soft', look: 'ring' },
        ]}
      />
      <Readouts
        values={[
          ['completed per second', rounded(usage.throughput, 3)],
          ['connections needed', rounded(usage.connectionsNeeded, 3)],
          ['threads needed', rounded((state.rate * (state.elsewhereMs + state.databaseMs)) / 1000, 3)],
        ]}
      />
      <FigureSummary>{summarise(state, usage)}</FigureSummary>
    </WidgetFrame>
  );
}
