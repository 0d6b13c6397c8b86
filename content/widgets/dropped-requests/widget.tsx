import { Lanes, type Lane } from 'lockstep/figures/parts/lanes.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, simulate, summarise, durationMs, type Simulation } from './model.ts';

const formatMs = (value: number): string => `${value}\u00a0ms`;
const policies = [
  ['round-robin', 'round robin'],
  ['connections', 'least connections'],
  ['latency', 'latency-based'],
] as const;
/** Cut from the end of each bar, so that adjacent bars stay distinct. */
const gapMs = 2;

interface DisplayProps {
  /** Offers the policy control instead of the server and queue controls. */
  choosing?: boolean;
}

/** Shows every request in 300 ms: which server handles it, or that it is dropped. */
export function DroppedRequests({ choosing, ...props }: Start<typeof knobs> & DisplayProps) {
  const widget = useWidget('dropped-requests', knobs, props);
  const { state, bind, set } = widget;
  const run = simulate(state);
  return (
    <WidgetFrame of={widget}>
      {choosing && (
        <Choice
          label="Policy"
          options={policies}
          value={state.policy}
          onChange={(policy) => set({ policy })}
        />
      )}
      <Knobs>
        <Knob of={bind('rate')} label="Requests/s" />
        {choosing && <Knob of={bind('lastMs')} label={`Server ${state.servers} takes`} print={formatMs} />}
        {!choosing && <Knob of={bind('places')} label="Queue capacity" />}
        {!choosing && <Knob of={bind('servers')} label="Servers" />}
      </Knobs>
      <Lanes
        time={{ name: '', min: 0, max: durationMs, print: formatMs }}
        lanes={buildLanes(run)}
        height={2}
        says={summarise(run)}
      />
      <p class="figure-key">
        Each bar is a request being processed. Each cross is a request dropped because the queue was full.
      </p>
      <FigureSummary>{summarise(run)}</FigureSummary>
    </WidgetFrame>
  );
}

function buildLanes({ served, dropped }: Simulation): Lane[] {
  const servers = served.map((requests, index): Lane => ({
    name: `server ${index + 1}`,
    spans: requests
      .filter(({ start }) => start < durationMs)
      .map(({ start, end }) => ({ from: start, to: Math.min(durationMs, end - gapMs), hue: 'own' })),
  }));
  return [
    ...servers,
    { name: 'dropped', moments: dropped.map((at) => ({ at, hue: 'other', look: 'cross' })) },
  ];
}
