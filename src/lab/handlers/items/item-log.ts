/** Everything that happens to the rows, cache entries and objects of a run, in order. Only a repeat of a run keeps one. */
import type { Access, TrailStep } from '../trail.ts';

export interface TransactionState {
  /** Undefined while it is open, and if it never ends. */
  readonly outcome: 'committed' | 'rolled-back' | undefined;
}

export interface LoggedEvent {
  /** A call is `sent` with the keys that it names, and may then be served as a `read` or a `write`. */
  kind: 'sent-read' | 'sent-write' | 'read' | 'write' | 'evicted' | 'failover';
  component: string | undefined;
  step?: TrailStep;
  transaction?: TransactionState | undefined;
  list: () => Access[];
}

export interface LogEntry extends LoggedEvent {
  /** Its position in the log. */
  index: number;
  at: number;
  isInitial: boolean;
}

interface RunClock {
  now: () => number;
  isInitial: () => boolean;
}

export class ItemLog {
  readonly entries: LogEntry[] = [];
  /** The run's journal sets it. */
  clock: RunClock = { now: () => 0, isInitial: () => true };

  add(event: LoggedEvent): void {
    const { now, isInitial } = this.clock;
    this.entries.push({ ...event, index: this.entries.length, at: now(), isInitial: isInitial() });
  }

  /** A handler makes a call about these items. `after` has the columns of a row that the call gives. */
  addCall(
    step: TrailStep,
    isWrite: boolean,
    items: readonly Partial<Access>[],
    transaction?: TransactionState,
  ): void {
    const list = (): Access[] =>
      items.map(({ table, key, after }) => ({ table, key, before: undefined, after }));
    this.add({
      kind: isWrite ? 'sent-write' : 'sent-read',
      component: step.component,
      step,
      transaction,
      list,
    });
  }
}
