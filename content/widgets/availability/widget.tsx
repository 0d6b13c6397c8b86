import { BarTable, type BarRow } from '../../../src/figures/parts/bar-table.tsx';
import { duration, percent } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { downtime, inSeries, knobs, levels, mostCopies, upOf, type Part } from './model.ts';
import { blamed, kept } from './say.ts';
import './widget.css';

/** Availability of replicated components in series, and the resulting downtime. */
export function Availability(start: Start<typeof knobs>) {
  const widget = useWidget('availability', knobs, start);
  const { goal, shared } = widget.state;
  const names = (start.parts ?? knobs.parts.start).map(({ name }) => name);
  const parts = widget.state.parts.map((part, index) => ({ ...part, name: names[index] ?? part.name }));
  const change = (place: number, to: Partial<Part>) =>
    widget.set({ parts: parts.map((part, index) => (index === place ? { ...part, ...to } : part)) });
  return (
    <WidgetFrame of={widget}>
      <ol class="availability-chain" aria-label="Parts in series">
        {parts.map((part, index) => (
          <Link key={index} part={part} onChange={(to) => change(index, to)} />
        ))}
      </ol>
      <Knobs>
        <Knob of={widget.bind('goal')} label="Promised availability" print={(up) => percent(up / 100)} />
        <Knob
          of={widget.bind('shared')}
          label="Downtime that copies share"
          print={(share) => percent(share / 100)}
        />
      </Knobs>
      <Downtimes parts={parts} goal={goal / 100} shared={shared} />
      <Verdict parts={parts} goal={goal / 100} shared={shared} />
    </WidgetFrame>
  );
}

/** One component of the chain, with its replicas and controls. */
function Link({ part, onChange }: { part: Part; onChange: (to: Partial<Part>) => void }) {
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
          of={{ steps: levels, value: up, onChange: (to) => onChange({ up: to }) }}
          label={copies > 1 ? `${name}, each` : name}
          print={(value) => percent(value / 100)}
        />
      </Knobs>
      <p class="availability-count">
        <span>{copies === 1 ? '1 copy' : `${copies} copies`}</span>
        <button
          type="button"
          class="needs-script"
          aria-label={`Remove a copy of ${name}`}
          disabled={copies === 1}
          onClick={() => onChange({ copies: copies - 1 })}
        >
          −
        </button>
        <button
          type="button"
          class="needs-script"
          aria-label={`Add a copy of ${name}`}
          disabled={copies === mostCopies}
          onClick={() => onChange({ copies: copies + 1 })}
        >
          +
        </button>
      </p>
    </li>
  );
}

interface Shown {
  parts: readonly Part[];
  /** From 0 to 1. */
  goal: number;
  /** In percent. */
  shared: number;
}

/** The downtime of each component and of the whole chain. */
function Downtimes({ parts, goal, shared }: Shown) {
  const all = inSeries(parts, shared);
  const most = Math.max(1 - all, 1 - goal);
  const row = (name: string, up: number, hue: 'own' | 'other' | 'soft', strong = false): BarRow => {
    const { year, month, day } = downtime(up);
    return {
      name,
      cells: [percent(up), duration(year), duration(month, 2), duration(day, 2)],
      bars: [{ share: (1 - up) / most, hue }],
      strong,
    };
  };
  return (
    <div class="availability-table">
      <BarTable
        caption="Downtime of each part, of all together, and as promised"
        heads={['part', 'up', 'down per year', 'per month', 'per day']}
        rows={[
          ...parts.map((part) => row(part.name, upOf(part, shared), 'soft')),
          row('all together', all, all < goal ? 'other' : 'own', true),
          row('promised', goal, 'own'),
        ]}
      />
    </div>
  );
}

function Verdict({ parts, goal, shared }: Shown) {
  const copied = parts.some(({ copies = 1 }) => copies > 1);
  return (
    <Said>
      <strong>{kept(1 - inSeries(parts, shared), 1 - goal)}</strong> {blamed(parts, shared)}{' '}
      {copied && shared === 0 && 'This assumes that copies never fail together.'}
      {copied && shared > 0 && `Of a copy’s downtime, ${percent(shared / 100)} hits all copies at once.`}
    </Said>
  );
}
