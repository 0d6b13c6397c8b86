import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { Exchange, type Message, type Party } from 'lockstep/figures/parts/exchange.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { initialState, knobs, simulate, type Participant, type State, type Step } from './model.ts';
import { scenarios, type Strategy } from './scenarios.ts';

const strategies = [
  ['aside', 'cache-aside, delete'],
  ['aside-set', 'cache-aside, set'],
  ['through', 'write-through'],
  ['behind', 'write-behind'],
  ['ahead', 'refresh-ahead'],
] as const;
const stories = [
  ['write', 'one write'],
  ['race', 'a race'],
  ['crash', 'a crash'],
] as const;

const strategyDescriptions: Readonly<Record<Strategy, string>> = {
  aside: 'The clerk writes to the database, then deletes the cache entry.',
  'aside-set': 'The clerk writes to the database, then updates the cache entry.',
  through: 'The clerk writes to the cache, which writes to the database before acknowledging the write.',
  behind: 'The clerk writes to the cache, which acknowledges immediately and updates the database later.',
  ahead: 'The clerk writes to the database; the cache reloads popular entries shortly before they expire.',
};

/** Cache update strategies, step by step, showing where stale reads and lost writes occur. */
export function UpdateStrategies(props: Start<typeof knobs>) {
  const widget = useWidget('update-strategies', knobs, props);
  const { state, set } = widget;
  const steps = simulate(state);
  const done = Math.min(state.at, steps.length);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Strategy"
        options={strategies}
        value={state.strategy}
        onChange={(strategy) => set({ strategy, at: 0 })}
      />
      <Choice
        label="Scenario"
        options={stories}
        value={state.story}
        onChange={(story) => set({ story, at: 0 })}
      />
      <Diagram state={state} steps={steps} done={done} />
      <Controls>
        <Button main disabled={done === steps.length} onPress={() => set({ at: done + 1 })}>
          Step
        </Button>
        <Button disabled={done === 0} onPress={() => set({ at: done - 1 })}>
          Back
        </Button>
        <Button disabled={done === steps.length} onPress={() => set({ at: steps.length })}>
          Skip to the end
        </Button>
      </Controls>
      <FigureSummary>{summarise(state, steps, done)}</FigureSummary>
    </WidgetFrame>
  );
}

const columns: readonly Participant[] = ['one', 'other', 'cache', 'store'];

function Diagram({ state, steps, done }: { state: State; steps: readonly Step[]; done: number }) {
  const { users, isCached } = scenarios[state.strategy][state.story];
  const { cache, store, isDirty } = steps[done - 1]?.after ?? initialState(isCached);
  const isStale = cache !== undefined && cache !== store && !isDirty;
  const parties: Party[] = [
    { name: users[0] },
    { name: users[1] },
    { name: 'cache', holds: cache === undefined ? '–' : String(cache), wrong: isStale ? 'stale' : undefined },
    { name: 'database', holds: String(store), wrong: isDirty ? 'behind' : undefined },
  ];
  const messages = steps.map(({ from, to, label, anomaly }): Message => ({
    from: columns.indexOf(from),
    to: columns.indexOf(to),
    label,
    wrong: anomaly !== undefined,
  }));
  return <Exchange parties={parties} messages={messages} done={done} />;
}

function summarise(state: State, steps: readonly Step[], done: number) {
  const step = steps[done - 1];
  if (!step) return strategyDescriptions[state.strategy];
  const anomalies = steps.slice(0, done).filter((step) => step.anomaly !== undefined);
  if (step.anomaly) return <strong>{step.anomaly}</strong>;
  if (done < steps.length) return strategyDescriptions[state.strategy];
  return anomalies.length > 0
    ? `${anomalies.length === 1 ? 'One anomaly' : 'Several anomalies'} occurred. ${anomalies.map((step) => step.anomaly).join(' ')}`
    : `No read was stale, and no write was lost. ${strategyDescriptions[state.strategy]}`;
}
