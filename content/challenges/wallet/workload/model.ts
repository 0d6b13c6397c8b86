/** What is known about payments and refunds from outside the design. */
import type { Exchange } from 'lockstep/lab';
import type { Amounts, Payment, Refund, Webhook } from '../api.ts';

/** Something that has happened. A design may show it at once, and must show it from `dueAt`. */
export interface Fact {
  type: Webhook['type'] | 'refund-accepted';
  entry: Amounts | undefined;
  dueAt: number;
  /** The first webhook that reported it. */
  webhook?: Webhook;
}

/** A payment or a refund, and what is known about it from outside. */
export interface Transfer<Input extends Payment = Payment> {
  input: Input;
  /** In the order in which they happened. */
  facts: Fact[];
  /** A payment and its refunds share this list. */
  requests: Exchange[];
  isAtProvider?: boolean;
  onArrival?: () => void;
}

export type Repayment = Transfer<Refund> & { isAccepted?: boolean };
export type Sale = Transfer & { refunds: Repayment[] };

export const sum = (numbers: number[]): number => numbers.reduce((total, each) => total + each, 0);
const centsOf = (transfers: Transfer[]): number => sum(transfers.map(({ input }) => input.cents));
export const factOf = ({ facts }: Transfer, type: Fact['type']): Fact | undefined =>
  facts.find((fact) => fact.type === type);
export const isDue = (fact: Fact | undefined, time: number): boolean =>
  fact !== undefined && fact.dueAt < time;
export const factsOf = (sale: Sale): Fact[] => [sale, ...sale.refunds].flatMap(({ facts }) => facts);

/** Whether the provider has decided that the transfer succeeds or fails. */
export const hasOutcome = ({ facts }: Transfer): boolean =>
  facts.some(({ type }) => type !== 'authenticating' && type !== 'refund-accepted');

/** The total of the accepted refunds that have not failed. */
export const refundedCents = ({ refunds }: Sale): number =>
  centsOf(refunds.filter((each) => each.isAccepted && !factOf(each, 'refund-failed')));

export function addFact(transfer: Transfer, type: Fact['type']): Fact {
  const { cents } = transfer.input;
  const fee = Math.round((cents * 3) / 100);
  const entries: Partial<Record<Fact['type'], Amounts>> = {
    succeeded: { provider: cents, seller: fee - cents, fees: -fee },
    disputed: { provider: -cents, seller: cents },
    'refund-accepted': { seller: cents, refunds: -cents },
    'refund-succeeded': { provider: -cents, refunds: cents },
    'refund-failed': { seller: -cents, refunds: cents },
  };
  const fact = { type, entry: entries[type], dueAt: Infinity };
  transfer.facts.push(fact);
  return fact;
}

/** Why the answer to a new refund is wrong, if it is. Facts that are not due yet allow either answer. */
export function refundMistake(sale: Sale, repayment: Repayment, askedAt: number): string | undefined {
  const success = factOf(sale, 'succeeded');
  const dispute = factOf(sale, 'disputed');
  if (!repayment.isAccepted) {
    const rivals = sale.refunds.filter(
      (each) => each.isAccepted !== false && !isDue(factOf(each, 'refund-failed'), askedAt),
    );
    const left = sale.input.cents - centsOf(rivals);
    const isOwed = isDue(success, askedAt) && !dispute && repayment.input.cents <= left;
    return isOwed ? `was refused, although its payment had ${left} cents left` : undefined;
  }
  if (!success) return 'was accepted, although its payment had not succeeded';
  if (isDue(dispute, askedAt)) return 'was accepted, although its payment was disputed';
  const total = refundedCents(sale);
  return total > sale.input.cents
    ? `brought the refunds to ${total} of the ${sale.input.cents} cents paid`
    : undefined;
}

/** All the payments and refunds of a run, by their IDs. */
export function createRecords() {
  const sales = new Map<string, Sale>();
  const repayments = new Map<string, Repayment>();

  const salesOf = (seller: string): Sale[] =>
    [...sales.values()].filter(({ input }) => input.seller === seller);

  function newSale(seller = 'shop-1', cents = 1_250, payment = `payment-${sales.size + 1}`): Sale {
    const sale = { input: { seller, payment, cents }, facts: [], requests: [], refunds: [] };
    sales.set(payment, sale);
    return sale;
  }

  function newRefund(sale: Sale, cents: number, refund = `refund-${repayments.size + 1}`): Repayment {
    const input = { ...sale.input, refund, cents };
    const repayment = { input, facts: [], requests: sale.requests };
    repayments.set(input.refund, repayment);
    sale.refunds.push(repayment);
    return repayment;
  }

  return { sales, repayments, salesOf, newSale, newRefund };
}

export type Records = ReturnType<typeof createRecords>;
