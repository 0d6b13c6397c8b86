/**
 * The caller creates the IDs of payments and refunds, and no two of them are equal. All IDs are case-sensitive, and
 * consist of up to 64 letters, digits and hyphens. `cents` is a positive integer.
 */
export interface Payment {
  seller: string;
  payment: string;
  cents: number;
}

/** Here, `cents` is the amount to pay back. A payment can have many refunds. */
export interface Refund extends Payment {
  refund: string;
}

/** A payment starts as `pending`, may become `authenticating`, and then fails or succeeds. A success may be `disputed` once. */
export type Status = 'pending' | 'authenticating' | 'failed' | 'succeeded' | 'disputed';

/**
 * Reports that a payment has reached a status, or how a refund has ended, with the fields of that payment or refund. A
 * refund has only one outcome. A duplicate may have a new `id`.
 */
export type Webhook =
  | (Payment & { id: string; type: 'authenticating' | 'failed' | 'succeeded' | 'disputed' })
  | (Refund & { id: string; type: 'refund-succeeded' | 'refund-failed' });

/** Cents by account. An account that is left out counts as 0. */
export type Amounts = Partial<Record<'provider' | 'seller' | 'fees' | 'refunds', number>>;

export interface Api {
  /** Starts a payment, which the provider must then charge. */
  pay(input: Payment): Promise<void>;
  /**
   * Accepts a refund, which the provider must then pay. Answers false unless the payment's status is `succeeded` and its
   * refunds that have not failed, including this one, stay within its price. The seller's balance does not matter.
   * Repeating an accepted refund always answers true, and a refused one is never repeated.
   */
  refund(input: Refund): Promise<boolean>;
  /** Returning acknowledges the webhook. If the handler throws, the provider sends it again. */
  webhook(input: Webhook): Promise<void>;
  /** A payment's status, and the journal entries of the payment and its refunds, in any order. An unknown one is `pending`. */
  statement(input: { seller: string; payment: string }): Promise<{ status: Status; entries: Amounts[] }>;
  /** The sum of all the seller's journal entries, for each account. */
  balances(input: { seller: string }): Promise<Amounts>;
}

export interface ThirdParties {
  /**
   * Only a webhook reports the outcome of a call, within a few hours or even before the call returns. A call does
   * nothing if another one, of either method, had the same `idempotencyKey` in the last 24 hours.
   */
  provider: {
    charge(input: Payment & { idempotencyKey?: string }): Promise<void>;
    refund(input: Refund & { idempotencyKey?: string }): Promise<void>;
  };
}
