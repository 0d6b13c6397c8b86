import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** Minutes since the first lookup at this resolver; 0 is that first lookup. */
  askMin: numberKnob(0, [0, 1, 2, ...evenly(5, 120, 5)]),
  ttlS: numberKnob(3600, [60, 120, 300, 600, 1200, 1800, 3600, 5400, 7200]),
  /** When the shop's address changes, in minutes since the first lookup. */
  moveMin: numberKnob(30, evenly(5, 120, 5)),
  /** Round-trip times from the browser to the resolver, and from the resolver to each name server. */
  resolverMs: numberKnob(5, [1, 2, 5, 10, 20, 50]),
  serverMs: numberKnob(30, [5, 10, 20, 30, 40, 60, 100, 150, 200]),
  /** The number of messages sent so far. */
  at: wholeKnob(0, 0, 8),
};
export type State = StateOf<typeof knobs>;

type Address = 'old' | 'new';
export type Participant = 'browser' | 'resolver' | 'root' | 'tld' | 'shop';

/** A query, a referral to another name server, or an address with its TTL. */
export type DnsMessage = { from: Participant; to: Participant } & (
  | { kind: 'query' }
  | { kind: 'referral'; referTo: 'tld' | 'shop' }
  | { kind: 'address'; address: Address; remainingTtlS: number }
);

/** The trace of one lookup: the initial cache state, the messages and the result. */
export interface Lookup {
  /**
   * What the resolver has cached: nothing, the shop's delegation (valid for two days), or the address for
   * another `leftS` seconds.
   */
  cached: 'nothing' | 'delegation' | 'address';
  leftS: number;
  /** The shop's address at the time of the lookup, and the address that the browser receives. */
  current: Address;
  received: Address;
  messages: readonly DnsMessage[];
}

/**
 * Iterative resolution as in RFC 1034, section 5.3.3. The resolver starts at the closest name server that it
 * knows.
 */
export function resolve({ askMin, ttlS, moveMin }: Pick<State, 'askMin' | 'ttlS' | 'moveMin'>): Lookup {
  const leftS = askMin === 0 ? 0 : Math.max(0, ttlS - askMin * 60);
  const cached = askMin === 0 ? 'nothing' : leftS > 0 ? 'address' : 'delegation';
  const current = askMin >= moveMin ? 'new' : 'old';
  const received = cached === 'address' ? 'old' : current; // the first lookup happened before the address changed
  const remainingTtlS = cached === 'address' ? leftS : ttlS;
  const walk = [
    ...referralChain.slice(cached === 'nothing' ? 0 : 4),
    response('shop', 'resolver', received, remainingTtlS),
  ];
  const messages = [
    query('browser', 'resolver'),
    ...(cached === 'address' ? [] : walk),
    response('resolver', 'browser', received, remainingTtlS),
  ];
  return { cached, leftS, current, received, messages };
}

const query = (from: Participant, to: Participant): DnsMessage => ({ from, to, kind: 'query' });
const response = (
  from: Participant,
  to: Participant,
  address: Address,
  remainingTtlS: number,
): DnsMessage => ({
  from,
  to,
  kind: 'address',
  address,
  remainingTtlS,
});

const referralChain: readonly DnsMessage[] = [
  query('resolver', 'root'),
  { from: 'root', to: 'resolver', kind: 'referral', referTo: 'tld' },
  query('resolver', 'tld'),
  { from: 'tld', to: 'resolver', kind: 'referral', referTo: 'shop' },
  query('resolver', 'shop'),
];

/** The time that the messages take, in ms. Each takes half a round trip. */
export const elapsedMs = (
  messages: readonly DnsMessage[],
  { resolverMs, serverMs }: Pick<State, 'resolverMs' | 'serverMs'>,
): number =>
  messages.reduce(
    (total, { from, to }) => total + (from === 'browser' || to === 'browser' ? resolverMs : serverMs) / 2,
    0,
  );

/** The addresses cached by the browser and the resolver after `done` messages. */
export function cachedAddresses(
  { cached, messages }: Lookup,
  done: number,
): Partial<Record<'browser' | 'resolver', Address>> {
  const firstAddress = (participant: Participant) =>
    messages.slice(0, done).find((message) => message.to === participant && message.kind === 'address');
  const resolver = firstAddress('resolver');
  const browser = firstAddress('browser');
  return {
    ...(cached === 'address' && { resolver: 'old' }),
    ...(resolver?.kind === 'address' && { resolver: resolver.address }),
    ...(browser?.kind === 'address' && { browser: browser.address }),
  };
}
