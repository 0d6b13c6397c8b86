import { Button, Controls } from '../../../src/figures/parts/button.tsx';
import { Exchange, type Message } from '../../../src/figures/parts/exchange.tsx';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, otherThan, play, type Database, type State } from './model.ts';
import { plots, type Table, type Who } from './stories.ts';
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
const names: Readonly<Record<Who, string>> = { a: 'Ana', b: 'Ben' };

/** Two transactions on the doctors table. The reader chooses the interleaving and the isolation level. */
export function Isolation(start: Start<typeof knobs>) {
  const widget = useWidget('isolation', knobs, start);
  const { state, set } = widget;
  const database = play(state);
  const { order } = state;
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="What happens"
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
        messages={messagesOf(database)}
        done={database.events.length}
        room={6}
      />
      <Doctors table={database.table} />
      <Controls>
        {(['a', 'b'] as const).map((who) => (
          <Button
            key={who}
            main
            disabled={!canGoOn(database, who) || !knobs.order.holds(order + who)}
            onPress={() => set({ order: order + who })}
          >
            {database.people[who].is === 'failed' ? `${names[who]} tries again` : `${names[who]} goes on`}
          </Button>
        ))}
        <Button disabled={order === ''} onPress={() => set({ order: order.slice(0, -1) })}>
          Back
        </Button>
      </Controls>
      <Said>{sentence(state, database)}</Said>
    </WidgetFrame>
  );
}

const canGoOn = ({ people }: Database, who: Who): boolean =>
  people[who].is === 'running' || people[who].is === 'failed';

const messagesOf = ({ events }: Database): Message[] =>
  events.map(({ who, label, is }) => ({
    from: who === 'a' ? 0 : 2,
    to: 1,
    label,
    wrong: is === 'failed',
  }));

function Doctors({ table }: { table: Table }) {
  return (
    <table class="isolation-doctors">
      <caption>The table, as everybody else sees it</caption>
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

function sentence({ story }: State, { people, table, events }: Database) {
  const last = events.at(-1);
  if (people.a.is === 'committed' && people.b.is === 'committed') {
    const wrong = plots[story].wrong(table, { a: people.a.read, b: people.b.read });
    return wrong === undefined ? 'Both have committed, and everything is right.' : <strong>{wrong}</strong>;
  }
  const waiting = (['a', 'b'] as const).find((who) => people[who].is === 'waiting');
  if (waiting)
    return `${names[waiting]} has to wait until ${names[otherThan(waiting)]}’s transaction ends: both change the same row.`;
  if (last?.is === 'failed')
    return `The database has undone ${names[last.who]}’s transaction, and says so. The program has to run it again from the start.`;
  if (events.length <= 2 && story !== 'report')
    return 'Both have read the same, and neither has changed anything yet. Who goes on?';
  if (events.length <= 1)
    return 'Ana has counted who is on call, and will now count who is off. Ben may leave in between.';
  return 'What was not committed yet, the other one cannot see.';
}
