import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';
import {
  scenarios,
  type Update,
  type Doctor,
  type ScenarioName,
  type Table,
  type TransactionId,
} from './scenarios.ts';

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
  story: choiceKnob<ScenarioName>('leave', ['leave', 'nights', 'report']),
  level: choiceKnob<Level>('committed', ['committed', 'repeatable', 'serializable']),
  order,
};
export type State = StateOf<typeof knobs>;

/** The result of one statement. */
export interface StatementEvent {
  transactionId: TransactionId;
  label: string;
  status: 'done' | 'blocked' | 'aborted';
}

interface Transaction {
  /** The index of its next statement. */
  next: number;
  /** The values that its reads returned. */
  reads: number[];
  /** The table, and the number of commits, at the time of its first statement. */
  snapshot?: { table: Table; commits: number };
  changes: Record<string, Partial<Doctor>>;
  status: 'running' | 'waiting' | 'committed' | 'aborted';
}

const newTransaction = (): Transaction => ({ next: 0, reads: [], changes: {}, status: 'running' });
export const otherTransaction = (transactionId: TransactionId): TransactionId =>
  transactionId === 'a' ? 'b' : 'a';

/**
 * Models two PostgreSQL transactions statement by statement, with snapshots, row locks and serialisation
 * failures.
 */
export class Database {
  /** The committed state. */
  readonly table: Table;
  readonly events: StatementEvent[] = [];
  readonly transactions: Record<TransactionId, Transaction> = { a: newTransaction(), b: newTransaction() };
  /** The rows changed by each commit. */
  readonly #commits: string[][] = [];
  readonly #scenario;
  readonly #level;

  constructor({ story, level }: Pick<State, 'story' | 'level'>) {
    this.#scenario = scenarios[story];
    this.#level = level;
    this.table = structuredClone(this.#scenario.table);
  }

  /**
   * Runs a transaction's next statement. An aborted transaction restarts; a blocked or committed one does
   * nothing.
   */
  step(transactionId: TransactionId): void {
    if (this.transactions[transactionId].status === 'aborted')
      this.transactions[transactionId] = newTransaction();
    if (this.transactions[transactionId].status === 'running') this.#run(transactionId);
  }

  #run(transactionId: TransactionId): void {
    const transaction = this.transactions[transactionId];
    const statement = this.#scenario.statements[transactionId][transaction.next];
    if (!statement) return;
    transaction.snapshot ??= { table: structuredClone(this.table), commits: this.#commits.length };
    if (statement.kind === 'commit') return this.#commit(transactionId);
    if (statement.kind === 'write') return this.#write(transactionId, statement.run(transaction.reads));
    const value = statement.run(this.#level === 'committed' ? this.table : transaction.snapshot.table);
    transaction.reads.push(value);
    this.#complete(transactionId, statement.label(value));
  }

  #write(transactionId: TransactionId, { row, change, label }: Update): void {
    const transaction = this.transactions[transactionId];
    if (!change) return this.#complete(transactionId, label);
    const other = this.transactions[otherTransaction(transactionId)];
    if (other.status === 'running' && other.changes[row]) {
      transaction.status = 'waiting';
      this.events.push({ transactionId, label: 'waits for a lock', status: 'blocked' });
      return;
    }
    const changed = this.#changedSinceSnapshot(transaction);
    if (this.#level === 'serializable' && changed.length > 0) return this.#abort(transactionId);
    if (this.#level === 'repeatable' && changed.includes(row)) return this.#abort(transactionId);
    transaction.status = 'running';
    transaction.changes[row] = change;
    this.#complete(transactionId, label);
  }

  #commit(transactionId: TransactionId): void {
    const transaction = this.transactions[transactionId];
    const rows = Object.keys(transaction.changes);
    // In these scenarios, two writers always read what the other writes, so no serial order exists.
    if (
      this.#level === 'serializable' &&
      rows.length > 0 &&
      this.#changedSinceSnapshot(transaction).length > 0
    )
      return this.#abort(transactionId);
    for (const [row, change] of Object.entries(transaction.changes))
      Object.assign(this.table[row] ?? {}, change);
    if (rows.length > 0) this.#commits.push(rows);
    transaction.status = 'committed';
    this.#complete(transactionId, 'commits');
    if (this.transactions[otherTransaction(transactionId)].status === 'waiting')
      this.#run(otherTransaction(transactionId));
  }

  /** Rows changed by commits since the transaction's snapshot. */
  #changedSinceSnapshot = ({ snapshot }: Transaction): string[] =>
    this.#commits.slice(snapshot?.commits).flat();

  #complete(transactionId: TransactionId, label: string): void {
    this.transactions[transactionId].next += 1;
    this.events.push({ transactionId, label, status: 'done' });
  }

  #abort(transactionId: TransactionId): void {
    this.transactions[transactionId] = { ...newTransaction(), status: 'aborted' };
    this.events.push({ transactionId, label: 'error 40001', status: 'aborted' });
  }
}

export function simulate(state: State): Database {
  const database = new Database(state);
  for (const transactionId of state.order) database.step(transactionId as TransactionId);
  return database;
}
