import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { Exchange, type Message } from 'lockstep/figures/parts/exchange.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, otherTransaction, simulate, type Database, type State } from './model.ts';
import { scenarios, type Table, type TransactionId } from './scenarios.ts';
import './widget.css';

const stories = [
  ['leave', 'both go home'],
  ['nights', 'two nights for Cem'],
  ['report', 'a report'],
] as const;
const levels = [
  ['committed', 'read committed'],
  ['repeatable', 'repeatable read'],
  ['serializable', 'serializable'],
] as const;
const names: Readonly<Record<TransactionId, string>> = { a: 'Ana', b: 'Ben' };

/** Two transactions on the doctors table. The reader chooses the interleaving and the isolation level. */
export function Isolation(props: Start<typeof knobs>) {
  const widget = useWidget('isolation', knobs, props);
  const { state, set } = widget;
  const database = simulate(state);
  const { order } = state;
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Scenario"
        options={stories}
        value={state.story}
        onChange={(story) => set({ story, order: story === 'report' ? 'a' : 'ab' })}
      />
      <Choice
        label="Isolation level"
        options={levels}
        value={state.level}
        onChange={(level) => set({ level })}
      />
      <Exchange
        parties={[{ name: 'Ana' }, { name: 'database' }, { name: 'Ben' }]}
        messages={buildMessages(database)}
        done={database.events.length}
        room={6}
      />
      <DoctorsTable table={database.table} />
      <Controls>
        {(['a', 'b'] as const).map((transactionId) => (
          <Button
            key={transactionId}
            main
            disabled={!canStep(database, transactionId) || !knobs.order.holds(order + transactionId)}
            onPress={() => set({ order: order + transactionId })}
          >
            {database.transactions[transactionId].status === 'aborted'
              ? `Retry ${names[transactionId]}’s transaction`
              : `${names[transactionId]}’s next step`}
          </Button>
        ))}
        <Button disabled={order === ''} onPress={() => set({ order: order.slice(0, -1) })}>
          Back
        </Button>
      </Controls>
      <FigureSummary>{summarise(state, database)}</FigureSummary>
    </WidgetFrame>
  );
}

const canStep = ({ transactions }: Database, transactionId: TransactionId): boolean =>
  transactions[transactionId].status === 'running' || transactions[transactionId].status === 'aborted';

const buildMessages = ({ events }: Database): Message[] =>
  events.map(({ transactionId, label, status }) => ({
    from: transactionId === 'a' ? 0 : 2,
    to: 1,
    label,
    wrong: status === 'aborted',
  }));

function DoctorsTable({ table }: { table: Table }) {
  return (
    <table class="isolation-doctors">
      <caption>The committed state of the table</caption>
      <thead>
        <tr>
          <th scope="col">doctor</th>
          <th scope="col">on call</th>
          <th scope="col">nights</th>
        </tr>
      </thead>
      <tbody>
        {Object.entries(table).map(([name, { onCall, nights }]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{onCall ? 'yes' : 'no'}</td>
            <td>{nights}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function summarise({ story }: State, { transactions, table, events }: Database) {
  const last = events.at(-1);
  if (transactions.a.status === 'committed' && transactions.b.status === 'committed') {
    const anomaly = scenarios[story].findAnomaly(table, { a: transactions.a.reads, b: transactions.b.reads });
    return anomaly === undefined ? (
      'Both transactions have committed, with no anomaly.'
    ) : (
      <strong>{anomaly}</strong>
    );
  }
  const waiting = (['a', 'b'] as const).find(
    (transactionId) => transactions[transactionId].status === 'waiting',
  );
  if (waiting)
    return `${names[waiting]} has to wait until ${names[otherTransaction(waiting)]}’s transaction ends: both update the same row.`;
  if (last?.status === 'aborted')
    return `The database has aborted ${names[last.transactionId]}’s transaction with a serialization failure. The application must retry it from the start.`;
  if (events.length <= 2 && story !== 'report')
    return 'Both transactions have read the same data, and neither has written yet. Choose which one runs next.';
  if (events.length <= 1)
    return 'Ana has counted the doctors on call and will now count those who are off duty. Ben may leave in between.';
  return 'Neither transaction can see the other’s uncommitted changes.';
}
