/** What the components of a manual run hold, as tables of text. */
import { delayed, waitingForSlot } from '../../engine/core/request.ts';
import type { ComponentState } from '../../engine/core/state.ts';
import type { ManualRun } from '../handler-run.ts';
import type { Invocation } from '../invocation.ts';
import { CacheNodes } from '../stores/cache-nodes.ts';
import { SimulatedDatabase } from '../stores/database.ts';
import { expiryOf } from '../stores/shard.ts';
import { SortedSet } from '../stores/sorted-set.ts';
import { itemOf } from '../story/journal.ts';
import { formatStoryTime } from '../story/readable.ts';
import type { HandlerTask } from '../task.ts';
import { codeName } from '../values.ts';
import type { Script, ThirdPartyMethod } from '../workload.ts';
import type { Listing } from './actions.ts';
import { formatClock, withClockTimes } from './clock.ts';
import { formatJson } from './input.ts';

const maxRows = 200;
const maxCellLength = 400;

type Methods = Record<string, ThirdPartyMethod<(input: unknown) => unknown>>;

const cell = (value: unknown): string => withClockTimes(formatJson(value, maxCellLength));
const timeLeft = (at: number, now: number): string => (at === Infinity ? '' : formatStoryTime(at - now));
const messageRows = ({ input }: HandlerTask, state: string): string[][] =>
  (input as unknown[]).map((message) => [cell(message), state]);

/** Queues and third parties do not keep what they have handled, so this does. */
export class ContentsRecorder {
  /** By the name of the component. The latest come first. */
  readonly #handled = new Map<string, string[][]>();

  /** Returns the same third parties, which now record their calls. */
  watchThirdParties({ thirdParties = {} }: Script<object>, clockMs: () => number): object {
    const watched: Record<string, Methods> = {};
    for (const [party, methods] of Object.entries(thirdParties as Record<string, Methods>)) {
      watched[party] = {};
      for (const [name, method] of Object.entries(methods)) {
        const run: typeof method.run = (input, cause, ignoreAsRepeat) => {
          let remark = '';
          const output = method.run(input, cause, () => {
            remark = 'ignored as a repeat';
            ignoreAsRepeat();
          });
          this.#handledBy(party).unshift([
            formatClock(clockMs()),
            `${name}(${cell(input)})`,
            cell(output),
            remark,
          ]);
          return output;
        };
        watched[party][name] = { ...method, run };
      }
    }
    return watched;
  }

  noteDelivery({ role, handler, task }: Invocation, clockMs: number): void {
    if (role !== 'worker') return;
    const state = `${task.isRepeated ? 'redelivered' : 'delivered'} at ${formatClock(clockMs)}`;
    this.#handledBy(handler).unshift(...messageRows(task, state));
  }

  list(run: ManualRun): Listing[] {
    const now = run.state.now();
    return run.state.components.flatMap((component) => {
      const { id, config, contents } = component;
      const name = codeName(id);
      const store = run.deployment.stores.get(component);
      const handled = this.#handledBy(name);
      if (store instanceof SimulatedDatabase) return listTables(name, store, now);
      if (store) return listEntries(id, 'object', store.entries, now);
      if (contents instanceof CacheNodes) return listEntries(id, 'key', contents.entries, now);
      if (config.kind === 'external')
        return listing(name, 'call', ['at', 'call', 'result', 'remark'], handled);
      if (config.kind !== 'queue') return [];
      return listing(name, 'message', ['message', 'state'], [...waitingIn(component, run), ...handled]);
    });
  }

  #handledBy(name: string): string[][] {
    const rows = this.#handled.get(name) ?? [];
    this.#handled.set(name, rows);
    return rows;
  }
}

/** Leaves out the columns that are empty in every row. */
function listing(name: string, unit: Listing['unit'], columns: string[], all: string[][]): Listing {
  const rows = all.slice(0, maxRows);
  const isUsed = (_: string, index: number): boolean => rows.some((row) => row[index] !== '');
  return {
    name,
    unit,
    columns: columns.filter(isUsed),
    rows: rows.map((row) => row.filter(isUsed)),
    total: all.length,
  };
}

/** The rows of the primaries. */
function listTables(name: string, db: SimulatedDatabase, now: number): Listing[] {
  db.advanceTo(now);
  return db.tables.map((table) => {
    const columns = Object.keys(table.definition.columns);
    const rows: string[][] = [];
    const items: string[] = [];
    for (const [index, { primary }] of db.shards.entries()) {
      const shard = db.shards.length > 1 ? String(index + 1) : '';
      primary.indexesOf(table)[0]?.scan(
        () => 0,
        false,
        (row) => {
          rows.push([...columns.map((column) => cell(row[column])), timeLeft(expiryOf(row), now), shard]);
          if (items.length < maxRows)
            items.push(itemOf({ component: db.component.id }, { table: table.name, key: table.keyOf(row) }));
          return true;
        },
      );
    }
    return {
      ...listing(`${name}.${table.name}`, 'row', [...columns, 'expires in', 'on shard'], rows),
      items,
    };
  });
}

function listEntries(
  component: string,
  unit: Listing['unit'],
  entries: readonly [key: string, entry: { value: unknown; expiresAt: number }][],
  now: number,
): Listing {
  const live = entries.filter(([, { expiresAt }]) => expiresAt > now);
  const rows = live.map(([key, { value, expiresAt }]) => {
    const shown = value instanceof SortedSet ? value.range(0, maxRows, true) : value;
    return [cell(key), cell(shown), timeLeft(expiresAt, now)];
  });
  const items = live.slice(0, maxRows).map(([key]) => itemOf({ component }, { key }));
  return { ...listing(codeName(component), unit, ['key', 'value', 'expires in'], rows), items };
}

function waitingIn(queue: ComponentState, { sim, deployment, state }: ManualRun): string[][] {
  const reasons: Record<number, string> = {
    [waitingForSlot]: 'waits for a worker',
    [delayed]: 'waits for a retry',
  };
  const queued = sim.requests.all.flatMap((request) => {
    const reason = request.component === queue ? reasons[request.state] : undefined;
    return reason === undefined ? [] : messageRows(request.body as HandlerTask, reason);
  });
  const later = [...deployment.delayed.waiting]
    .filter(({ task }) => task.to === queue)
    .flatMap(({ task, dueAt }) => messageRows(task, `due in ${timeLeft(dueAt, state.now())}`));
  return [...queued, ...later];
}
