/** The two phases before the canvas opens. */
import { EstimateTable } from '../../../figures/parts/estimate-table.tsx';
import { bytes, exact } from '../../../figures/parts/quantity.ts';
import type { FactItem } from '../../../lab/challenge/brief-facts.ts';
import { dollars } from '../../../lab/challenge/describe.ts';
import { enterPhase, phases, type Quantities } from '../../../lab/interview/attempt.ts';
import { assumed, estimatesOf, secondsPerDay, type Assumption } from '../../../lab/interview/estimates.ts';
import { plan, type StepProps } from './interview-clock.tsx';
import type { ChangeAttempt } from './use-interview.ts';

/** What fits on the report's page. */
const maxRequirementsLength = 500;

function submitTo(phase: number, onChange: ChangeAttempt): (event: Event) => void {
  return (event) => {
    event.preventDefault();
    onChange((attempt, now) => enterPhase(attempt, phase, now));
  };
}

export function RequirementNotes({ attempt, onChange }: StepProps) {
  const write = (requirements: string): void => onChange((before) => ({ ...before, requirements }));
  return (
    <>
      <label>
        In your own words: {plan[phases.requirements]?.goal}.
        <textarea
          rows={5}
          maxLength={maxRequirementsLength}
          value={attempt.requirements}
          onInput={({ currentTarget }) => write(currentTarget.value)}
        />
      </label>
      <p class="soft">
        {attempt.requirements.length} of {maxRequirementsLength} characters. The report shows these notes, but
        does not mark them.
      </p>
    </>
  );
}

/** The first phase of an interview without a script. */
export function RequirementsForm({ attempt, onChange }: StepProps) {
  return (
    <form onSubmit={submitTo(phases.estimates, onChange)}>
      <h2>Requirements</h2>
      <blockquote>
        “Before you draw anything: what must this system do, and what must never happen?”
      </blockquote>
      <RequirementNotes attempt={attempt} onChange={onChange} />
      <button type="submit" class="button button-main">
        Go on to the estimates
      </button>
    </form>
  );
}

interface QuantityText {
  title: string;
  format: (value: number) => string;
  /** How the simulation counts it. */
  rule: string;
  fields: { name: Assumption; label: string }[];
}

export const quantities: Record<keyof Quantities, QuantityText> = {
  load: {
    title: 'Database load',
    format: (value) => `${exact(value)}\u00a0calls/s`,
    rule: 'Include background work, and leave out cache hits.',
    fields: [
      { name: 'requests', label: 'Requests per second' },
      { name: 'calls', label: 'Database calls per request' },
    ],
  },
  storage: {
    title: 'New data per day',
    format: (value) => bytes(value),
    rule: 'Without replicas or indexes. A number is 8 bytes.',
    fields: [
      { name: 'writes', label: 'Writes per second' },
      { name: 'kb', label: 'kB added per write' },
    ],
  },
  cost: {
    title: 'Monthly cost',
    format: dollars,
    rule: 'The brief lists the prices under Reference.',
    fields: [
      { name: 'machines', label: 'Machines, in $' },
      { name: 'usage', label: 'Storage and traffic, in $' },
    ],
  },
};

export function EstimatesForm({ attempt, onChange, traffic }: StepProps & { traffic: readonly FactItem[] }) {
  const rates = traffic.map(({ title, aside = '' }) => `${title}: ${aside}`);
  const write = (name: Assumption, text: string): void =>
    onChange((before) => ({ ...before, assumptions: { ...before.assumptions, [name]: text } }));
  const estimates = estimatesOf(attempt);
  const typed = (name: Assumption): string => exact(assumed(attempt, name));
  const stepOf = (name: keyof Quantities, calculation: string) => ({
    name: quantities[name].title,
    calculation,
    result: quantities[name].format(estimates[name]),
  });
  return (
    <form onSubmit={submitTo(phases.diagram, onChange)}>
      <h2 id="interview-step" tabIndex={-1}>
        Estimates
      </h2>
      <blockquote>
        “Think of the design that you have in mind. What does it need at the full traffic?”
      </blockquote>
      <p>{rates.join(' · ')}. Where the brief adds further traffic, use the total that it gives.</p>
      {Object.values(quantities).map(({ title, rule, fields }) => (
        <fieldset key={title}>
          <legend>
            <strong>{title}.</strong> <span class="soft">{rule}</span>
          </legend>
          {fields.map(({ name, label }) => (
            <label key={name}>
              {label}
              <input
                type="number"
                required
                min={0}
                max={1e9}
                step="any"
                value={attempt.assumptions[name] ?? ''}
                onInput={({ currentTarget }) => write(name, currentTarget.value)}
              />
            </label>
          ))}
        </fieldset>
      ))}
      <div class="figure">
        <EstimateTable
          steps={[
            stepOf('load', `${typed('requests')}/s × ${typed('calls')}`),
            stepOf('storage', `${typed('writes')}/s × ${typed('kb')} kB × ${exact(secondsPerDay)} s`),
            stepOf('cost', `$${typed('machines')} + $${typed('usage')}`),
          ]}
        />
      </div>
      <p class="interview-actions">
        <button type="submit" class="button button-main">
          Open the canvas
        </button>
        <span class="soft">Your estimates are then final.</span>
      </p>
    </form>
  );
}
