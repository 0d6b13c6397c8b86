import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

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

export type Address = 'old' | 'new';
export type Who = 'browser' | 'resolver' | 'root' | 'tld' | 'shop';

/** A query, a referral to another name server, or an address with its TTL. */
export type Sent = { from: Who; to: Who } & (
  | { says: 'question' }
  | { says: 'ask'; whom: 'tld' | 'shop' }
  | { says: 'address'; address: Address; goodForS: number }
);

/** The trace of one lookup: the initial cache state, the messages and the result. */
export interface LookUp {
  /**
   * What the resolver has cached: nothing, the shop's delegation (valid for two days), or the address for
   * another `leftS` seconds.
   */
  knows: 'nothing' | 'way' | 'copy';
  leftS: number;
  /** The shop's address at the time of the lookup, and the address that the browser receives. */
  now: Address;
  told: Address;
  sent: readonly Sent[];
}

/**
 * Iterative resolution as in RFC 1034, section 5.3.3. The resolver starts at the closest name server that it
 * knows.
 */
export function lookUp({ askMin, ttlS, moveMin }: Pick<State, 'askMin' | 'ttlS' | 'moveMin'>): LookUp {
  const leftS = askMin === 0 ? 0 : Math.max(0, ttlS - askMin * 60);
  const knows = askMin === 0 ? 'nothing' : leftS > 0 ? 'copy' : 'way';
  const now = askMin >= moveMin ? 'new' : 'old';
  const told = knows === 'copy' ? 'old' : now; // the first lookup happened before the address changed
  const goodForS = knows === 'copy' ? leftS : ttlS;
  const walk = [...toTheShop.slice(knows === 'nothing' ? 0 : 4), answer('shop', 'resolver', told, goodForS)];
  const sent = [
    question('browser', 'resolver'),
    ...(knows === 'copy' ? [] : walk),
    answer('resolver', 'browser', told, goodForS),
  ];
  return { knows, leftS, now, told, sent };
}

const question = (from: Who, to: Who): Sent => ({ from, to, says: 'question' });
const answer = (from: Who, to: Who, address: Address, goodForS: number): Sent => ({
  from,
  to,
  says: 'address',
  address,
  goodForS,
});

const toTheShop: readonly Sent[] = [
  question('resolver', 'root'),
  { from: 'root', to: 'resolver', says: 'ask', whom: 'tld' },
  question('resolver', 'tld'),
  { from: 'tld', to: 'resolver', says: 'ask', whom: 'shop' },
  question('resolver', 'shop'),
];

/** The time that the messages take, in ms. Each takes half a round trip. */
export const passed = (
  sent: readonly Sent[],
  { resolverMs, serverMs }: Pick<State, 'resolverMs' | 'serverMs'>,
): number =>
  sent.reduce(
    (ms, { from, to }) => ms + (from === 'browser' || to === 'browser' ? resolverMs : serverMs) / 2,
    0,
  );

/** The addresses cached by the browser and the resolver after `done` messages. */
export function held(
  { knows, sent }: LookUp,
  done: number,
): Partial<Record<'browser' | 'resolver', Address>> {
  const got = (who: Who) =>
    sent.slice(0, done).find((message) => message.to === who && message.says === 'address');
  const [resolver, browser] = [got('resolver'), got('browser')];
  return {
    ...(knows === 'copy' && { resolver: 'old' }),
    ...(resolver?.says === 'address' && { resolver: resolver.address }),
    ...(browser?.says === 'address' && { browser: browser.address }),
  };
}
