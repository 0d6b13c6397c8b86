export interface Api {
  /** Asks for an import of one of the user's accounts. A response means that the sync is accepted, not that it is done. */
  sync(input: { user: string; account: string }): Promise<void>;
  /** The cents spent in a month (`2026-01`) by category, over all the user's accounts. A total of 0 may be left out. */
  totals(input: { user: string; month: string }): Promise<Record<string, number>>;
  /**
   * Changes the category of a transaction that is in the totals and is not pending. Users can make up categories, and may
   * change one again later.
   */
  recategorise(input: {
    user: string;
    account: string;
    id: string;
    date: string;
    category: string;
  }): Promise<void>;
}

/** A transaction never changes. When a pending one is posted, it leaves the statement, and a new one replaces it. */
export interface BankTransaction {
  /** Unique in the whole bank. */
  id: string;
  /** Such as `2026-01-15`. The bank may add a transaction up to six days late. */
  date: string;
  /** A positive integer. */
  cents: number;
  /** The bank's guess, which applies until the user changes it. */
  category: string;
  /** It still counts if it is never posted, and becomes too old for the statements. */
  pending: boolean;
  /** The ID of the pending transaction for the same purchase, which had the same date and category, but maybe no tip. */
  replaces: string | null;
}

export interface ThirdParties {
  bank: {
    /**
     * All the account's transactions since the date `from`, as they were when the call was made. That is the whole history
     * at the first sync, and the last seven days afterwards. `version` increases whenever the account changes.
     */
    statement(input: {
      account: string;
    }): Promise<{ version: number; from: string; transactions: BankTransaction[] }>;
  };
}
