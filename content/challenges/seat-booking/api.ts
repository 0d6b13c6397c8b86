/** Every event has sections named `A1`, `A2`, …, and every section has the seats 1 to 100. */
export interface Section {
  event: string;
  section: string;
}

/**
 * Any one to four seats of one section. The fan's app creates the unique ID `order`, and repeats it in a retry. IDs are
 * case-sensitive, and consist of up to 64 letters, digits and hyphens.
 */
export interface Order extends Section {
  order: string;
  seats: number[];
}

export interface Api {
  /** Puts the seats of a section on sale. It is called once for each section, before any fan arrives. */
  addSection(input: Section): Promise<void>;
  /** The seats that are neither held nor sold, in any order. */
  seatMap(input: Section): Promise<number[]>;
  /**
   * Holds all the seats for 3 s. If another order has any of them, it holds none and returns false, also in a repeat. A
   * repeat can come at any time, even after a checkout. It need not extend the hold, and may return false after the 3 s.
   */
  hold(input: Order): Promise<boolean>;
  /**
   * Buys the seats of a hold, at €50 each. After the 3 s, it may answer `expired`, and must do so if another order has any of
   * the seats. A declined order keeps its seats no longer than its hold. A repeated checkout has the same card, and
   * answers `booked` if the order is booked.
   */
  checkout(input: Order & { card: string }): Promise<'booked' | 'expired' | 'declined'>;
}

export interface ThirdParties {
  payments: {
    /**
     * Returns the ID of the charge, or null if the card is declined. A call with the `idempotencyKey` of an earlier one
     * does nothing and returns the same result, even after a refund. A charge can take longer than a hold lasts, and
     * repeating it does not make it faster.
     */
    charge(input: { card: string; euros: number; idempotencyKey?: string }): Promise<string | null>;
    /** Pays a charge back. Repeating it does nothing. */
    refund(input: { charge: string }): Promise<void>;
  };
}
