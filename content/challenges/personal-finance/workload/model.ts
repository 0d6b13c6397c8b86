/** What the bank and the users know about accounts and purchases. */
import type { Exchange } from 'lockstep/lab';
import type { BankTransaction, ThirdParties } from '../api.ts';

/** A state of a purchase. The totals may show it at once, and must show it, or a later one, from `dueAt`. */
export interface State<Value> {
  value: Value;
  dueAt: number;
  /** The syncs that were sent in this state, or the requests that chose this category. */
  requests: Exchange[];
  /** The syncs of a statement that had this entry, and of an older one without it that arrived later. */
  overtaken?: Exchange[];
}

export interface Purchase {
  account: Account;
  date: string;
  /** At the bank: perhaps pending, and then posted. */
  entries: State<BankTransaction>[];
  /** The bank's category, and then each choice of the user. */
  categories: State<string>[];
}

export type Statement = Awaited<ReturnType<ThirdParties['bank']['statement']>>;

export interface Account {
  user: string;
  id: string;
  version: number;
  purchases: Purchase[];
  /** The newest statement that the bank has returned, and the syncs that led to it. */
  newest?: { statement: Statement; cause: readonly Exchange[] };
  /** The latest sync, and how many syncs have not yet led to a call to the bank. */
  synced?: Exchange;
  waiting: number;
  /** The times of the calls that no sync explains. */
  polls: number[];
}

export const categories = ['food', 'rent', 'travel', 'toys', 'health', 'presents'];
export const months = ['2025-12', '2026-01'] as const;
/** The run takes place on 15 January. */
export const weekAgo = '2026-01-09';

export const state = <Value>(value: Value, dueAt = Infinity): State<Value> => ({
  value,
  dueAt,
  requests: [],
});
export const latest = <Value>(states: State<Value>[]): State<Value> => states.at(-1) as State<Value>;
