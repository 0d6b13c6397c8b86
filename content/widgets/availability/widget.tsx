import { plural } from 'lockstep/figures/parts/plural.ts';
import { BarTable, type BarRow } from 'lockstep/figures/parts/bar-table.tsx';
import { duration, percent } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  downtime,
  seriesAvailability,
  knobs,
  availabilitySteps,
  maxReplicas,
  componentAvailability,
  type Component,
} from './model.ts';
import { describeWorstComponents, describeTarget } from './summary.ts';
import './widget.css';

/** Availability of replicated components in series, and the resulting downtime. */
export function Availability(props: Start<typeof knobs>) {
  const widget = useWidget('availability', knobs, props);
  const { goal, shared } = widget.state;
  const names = (props.parts ?? knobs.parts.start).map(({ name }) => name);
  const parts = widget.state.parts.map((part, index) => ({ ...part, name: names[index] ?? part.name }));
  const change = (position: number, to: Partial<Component>) =>
    widget.set({ parts: parts.map((part, index) => (index === position ? { ...part, ...to } : part)) });
  return (
    <WidgetFrame of={widget}>
      <ol class="availability-chain" aria-label="Components in series">
        {parts.map((part, index) => (
          <ChainItem key={index} part={part} onChange={(to) => change(index, to)} />
        ))}
      </ol>
      <Knobs>
        <Knob of={widget.bind('goal')} label="Availability target" print={(up) => percent(up / 100)} />
        <Knob
          of={widget.bind('shared')}
          label="Correlated downtime"
          print={(share) => percent(share / 100)}
        />
      </Knobs>
      <DowntimeTable parts={parts} goal={goal / 100} shared={shared} />
      <Summary parts={parts} goal={goal / 100} shared={shared} />
    </WidgetFrame>
  );
}

/** One component of the chain, with its replicas and controls. */
function ChainItem({ part, onChange }: { part: Component; onChange: (to: Partial<Component>) => void }) {
  const { name, up, copies = 1 } = part;
  return (
    <li>
      <div class="availability-copies" aria-hidden="true">
        {Array.from({ length: copies }, (_, copy) => (
          <span key={copy}>{name}</span>
        ))}
      </div>
      <Knobs>
        <Knob
          of={{ steps: availabilitySteps, value: up, onChange: (to) => onChange({ up: to }) }}
          label={copies > 1 ? `${name}, each` : name}
          print={(value) => percent(value / 100)}
        />
      </Knobs>
      <p class="availability-count">
        <span>{plural(copies, 'replica', 'replicas')}</span>
        <button
          type="button"
          class="needs-script"
          aria-label={`Remove a replica of ${name}`}
          disabled={copies === 1}
          onClick={() => onChange({ copies: copies - 1 })}
        >
          −
        </button>
        <button
          type="button"
          class="needs-script"
          aria-label={`Add a replica of ${name}`}
          disabled={copies === maxReplicas}
          onClick={() => onChange({ copies: copies + 1 })}
        >
          +
        </button>
      </p>
    </li>
  );
}

interface ChainProps {
  parts: readonly Component[];
  /** From 0 to 1. */
  goal: number;
  /** In percent. */
  shared: number;
}

/** The downtime of each component and of the whole chain. */
function DowntimeTable({ parts, goal, shared }: ChainProps) {
  const all = seriesAvailability(parts, shared);
  const max = Math.max(1 - all, 1 - goal);
  const row = (name: string, up: number, hue: 'own' | 'other' | 'soft', strong = false): BarRow => {
    const { year, month, day } = downtime(up);
    return {
      name,
      cells: [percent(up), duration(year), duration(month, 2), duration(day, 2)],
      bars: [{ share: (1 - up) / max, hue }],
      strong,
    };
  };
  return (
    <div class="availability-table">
      <BarTable
        caption="Downtime of each component and of the whole system, compared with the target"
        heads={['component', 'uptime', 'down per year', 'per month', 'per day']}
        rows={[
          ...parts.map((part) => row(part.name, componentAvailability(part, shared), 'soft')),
          row('overall', all, all < goal ? 'other' : 'own', true),
          row('target', goal, 'own'),
        ]}
      />
    </div>
  );
}

function Summary({ parts, goal, shared }: ChainProps) {
  const isReplicated = parts.some(({ copies = 1 }) => copies > 1);
  return (
    <FigureSummary>
      <strong>{describeTarget(1 - seriesAvailability(parts, shared), 1 - goal)}</strong>{' '}
      {describeWorstComponents(parts, shared)}{' '}
      {isReplicated && shared === 0 && 'This assumes that replicas fail independently.'}
      {isReplicated &&
        shared > 0 &&
        `${percent(shared / 100)} of each replica’s downtime affects all replicas at the same time.`}
    </FigureSummary>
  );
}
