import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Lanes, type Lane, type Moment } from 'lockstep/figures/parts/lanes.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { modelsAllowing, findViolation, knobs, models, type ConsistencyModel, type State } from './model.ts';
import './widget.css';

const options = [
  ['there', 'found'],
  ['missing', 'missing'],
] as const;
const reads = [
  ['own', '1. Ana: her question'],
  ['answer', '2. Cem: the answer'],
  ['question', '3. Cem: the question'],
  ['later', '4. Cem: a day later'],
] as const;

/** A question, an answer and four reads. The reader picks the results and sees which models allow them. */
export function ConsistencyModels(props: Start<typeof knobs>) {
  const widget = useWidget('consistency', knobs, props);
  const { state, set } = widget;
  return (
    <WidgetFrame of={widget}>
      <HistoryDiagram state={state} />
      <div class="models-reads">
        {reads.map(([name, label]) => (
          <Choice
            key={name}
            label={label}
            options={options}
            value={state[name]}
            onChange={(result) => set({ [name]: result })}
          />
        ))}
      </div>
      <ModelTable state={state} />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

const dayLater = 185;
const timeAxis: Axis = {
  name: 'time since Ana’s write began',
  min: -8,
  max: 200,
  ticks: [0, 100, dayLater],
  print: (at) => (at === dayLater ? 'a day' : `${at} ms`),
};

function HistoryDiagram({ state }: { state: State }) {
  const read = (at: number, name: keyof State, number: string): Moment => {
    const isThere = state[name] === 'there';
    return { at, hue: isThere ? 'own' : 'other', look: isThere ? 'disc' : 'ring', name: number };
  };
  const lanes: Lane[] = [
    { name: 'Ana asks', spans: [{ from: 0, to: 20, hue: 'ink' }], moments: [read(35, 'own', '1')] },
    {
      name: 'Ben answers',
      spans: [{ from: 60, to: 80, hue: 'ink' }],
      moments: [{ at: 45, hue: 'own', look: 'disc' }],
    },
    {
      name: 'Cem reads',
      moments: [read(100, 'answer', '2'), read(130, 'question', '3'), read(dayLater, 'later', '4')],
    },
  ];
  return (
    <div>
      <Lanes
        time={timeAxis}
        lanes={lanes}
        says="Ana posts a question and reads it back. Ben reads it and posts an answer. Cem then tries to read the answer, the question, and the question again a day later."
        height={2.4}
      />
      <p class="figure-key">
        Bar: a write · disc: a read that found the post · ring: a read that did not. Ben had read the
        question.
      </p>
    </div>
  );
}

function ModelTable({ state }: { state: State }) {
  return (
    <table class="models-verdicts">
      <caption class="visually-hidden">Which consistency models allow this history</caption>
      <tbody>
        {models.map((model) => {
          const reason = findViolation(model, state);
          return (
            <tr key={model} class={reason === undefined ? 'is-allowed' : 'is-forbidden'}>
              <th scope="row">{model}</th>
              <td>{reason === undefined ? '✓ allows it' : '✕ forbids it'}</td>
              <td>{reason}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function summarise(state: State): string {
  const [strongest = 'weak'] = modelsAllowing(state);
  if (strongest === 'linearizable')
    return 'Every model allows this history. Weaker models permit anomalies but do not require them.';
  const weakest = models[models.indexOf(strongest) - 1] ?? strongest;
  return `To rule this out, you need at least ${guaranteeNames[weakest]}.`;
}

const guaranteeNames: Readonly<Record<ConsistencyModel, string>> = {
  linearizable: 'linearizability',
  causal: 'causal consistency',
  'read-your-writes': 'read-your-writes',
  eventual: 'eventual consistency',
  weak: 'nothing',
};
