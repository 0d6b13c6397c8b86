import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, type Knob } from '../../../src/figures/parts/knobs.ts';
import { plots, type Change, type Fields, type Story, type Table, type Who } from './stories.ts';

export type Level = 'committed' | 'repeatable' | 'serializable';

const isOrder = (value: unknown): value is string => typeof value === 'string' && /^[ab]{0,12}$/.test(value);

/** The interleaving of the statements: `a` for Ana, `b` for Ben. */
const order: Knob<string> = {
  start: 'ab',
  holds: isOrder,
  read: (text) => [text].find(isOrder),
  tell: (value) => value,
};

export const knobs = {
  story: choiceKnob<Story>('leave', ['leave', 'nights', 'report']),
  level: choiceKnob<Level>('committed', ['committed', 'repeatable', 'serializable']),
  order,
};
export type State = StateOf<typeof knobs>;

/** The result of one statement. */
export interface Event {
  who: Who;
  label: string;
  is: 'done' | 'waits' | 'failed';
}

export interface Transaction {
  /** The index of its next statement. */
  next: number;
  /** The values that its reads returned. */
  read: number[];
  /** The table, and the number of commits, at the time of its first statement. */
  begun?: { table: Table; commits: number };
  changes: Record<string, Partial<Fields>>;
  is: 'running' | 'waiting' | 'committed' | 'failed';
}

const fresh = (): Transaction => ({ next: 0, read: [], changes: {}, is: 'running' });
export const otherThan = (who: Who): Who => (who === 'a' ? 'b' : 'a');

/**
 * Models two PostgreSQL transactions statement by statement, with snapshots, row locks and serialisation
 * failures.
 */
export class Database {
  /** The committed state. */
  readonly table: Table;
  readonly events: Event[] = [];
  readonly people: Record<Who, Transaction> = { a: fresh(), b: fresh() };
  /** The rows changed by each commit. */
  readonly #commits: string[][] = [];
  readonly #plot;
  readonly #level;

  constructor({ story, level }: Pick<State, 'story' | 'level'>) {
    this.#plot = plots[story];
    this.#level = level;
    this.table = structuredClone(this.#plot.table);
  }

  /**
   * Runs a transaction's next statement. An aborted transaction restarts; a blocked or committed one does
   * nothing.
   */
  step(who: Who): void {
    if (this.people[who].is === 'failed') this.people[who] = fresh();
    if (this.people[who].is === 'running') this.#run(who);
  }

  #run(who: Who): void {
    const me = this.people[who];
    const statement = this.#plot.statements[who][me.next];
    if (!statement) return;
    me.begun ??= { table: structuredClone(this.table), commits: this.#commits.length };
    if (statement.does === 'commit') return this.#commit(who);
    if (statement.does === 'write') return this.#write(who, statement.of(me.read));
    const found = statement.of(this.#level === 'committed' ? this.table : me.begun.table);
    me.read.push(found);
    this.#done(who, statement.label(found));
  }

  #write(who: Who, { row, change, label }: Change): void {
    const me = this.people[who];
    if (!change) return this.#done(who, label);
    const other = this.people[otherThan(who)];
    if (other.is === 'running' && other.changes[row]) {
      me.is = 'waiting';
      this.events.push({ who, label: 'waits for a lock', is: 'waits' });
      return;
    }
    const missed = this.#missed(me);
    if (this.#level === 'serializable' && missed.length > 0) return this.#fail(who);
    if (this.#level === 'repeatable' && missed.includes(row)) return this.#fail(who);
    me.is = 'running';
    me.changes[row] = change;
    this.#done(who, label);
  }

  #commit(who: Who): void {
    const me = this.people[who];
    const rows = Object.keys(me.changes);
    // In these scenarios, two writers always read what the other writes, so no serial order exists.
    if (this.#level === 'serializable' && rows.length > 0 && this.#missed(me).length > 0)
      return this.#fail(who);
    for (const [row, change] of Object.entries(me.changes)) Object.assign(this.table[row] ?? {}, change);
    if (rows.length > 0) this.#commits.push(rows);
    me.is = 'committed';
    this.#done(who, 'commits');
    if (this.people[otherThan(who)].is === 'waiting') this.#run(otherThan(who));
  }

  /** Rows changed by commits since the transaction's snapshot. */
  #missed = ({ begun }: Transaction): string[] => this.#commits.slice(begun?.commits).flat();

  #done(who: Who, label: string): void {
    this.people[who].next += 1;
    this.events.push({ who, label, is: 'done' });
  }

  #fail(who: Who): void {
    this.people[who] = { ...fresh(), is: 'failed' };
    this.events.push({ who, label: 'error 40001', is: 'failed' });
  }
}

export function play(state: State): Database {
  const database = new Database(state);
  for (const who of state.order) database.step(who as Who);
  return database;
}
