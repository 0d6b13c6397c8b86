import { duration } from 'lockstep/figures/parts/quantity.ts';
import { elapsedMs, type Lookup, type DnsMessage, type State, type Participant } from './model.ts';

export const formatMs = (value: number): string => duration(value / 1000, 3);
export const formatSeconds = (value: number): string => duration(value, 2);
export const formatMinutes = (value: number): string => formatSeconds(value * 60);

const introductions: Readonly<Record<Lookup['cached'], string>> = {
  nothing: 'This resolver’s cache is empty. How many name servers will it have to query?',
  address:
    'The resolver cached the address during the first buyer’s lookup. Will it check whether the address has changed?',
  delegation: 'The cached address has expired. Will the resolver start again at the root?',
};

const queryDescriptions: Readonly<Record<Participant, string>> = {
  browser: '',
  resolver: 'The browser asks its resolver for www.shop.example.',
  root: 'The resolver queries a root server from its built-in list.',
  tld: 'The resolver queries a name server for .example.',
  shop: 'The resolver queries the shop’s authoritative name server.',
};

function describeMessage(message: DnsMessage): string {
  if (message.kind === 'query') return queryDescriptions[message.to];
  if (message.kind === 'address')
    return `The response contains the ${message.address} address, which may be cached for ${formatSeconds(message.remainingTtlS)}.`;
  return message.referTo === 'tld'
    ? 'The root server does not know the address, but refers the resolver to the name servers for .example.'
    : 'This server does not know the address either, but refers the resolver to the shop’s name server.';
}

function describeResult(state: State, { cached, leftS, current, received, messages }: Lookup): string {
  const trips = messages.length === 2 ? 'One round trip' : `${messages.length / 2} round trips`;
  const cost = `${trips}, ${formatMs(elapsedMs(messages, state))}.`;
  const ttl = formatSeconds(state.ttlS);
  if (cached === 'nothing')
    return `${cost} The resolver queries three name servers, each more specific than the last. It caches the address for ${ttl}, and the shop’s NS record for longer.`;
  if (cached === 'delegation')
    return `${cost} The resolver still has the shop’s NS record, so it queries only that name server. The response contains the ${current} address, which may be cached for ${ttl}.`;
  if (received === current)
    return `${cost} The resolver responds from its cache, and will do so for another ${formatSeconds(leftS)}. No other server is queried.`;
  const since = state.askMin - state.moveMin;
  return `The address changed ${since === 0 ? 'just now' : `${formatMinutes(since)} ago`}, but this buyer is sent to the old one. The resolver will keep returning it for another ${formatSeconds(leftS)}.`;
}

/** Describes the state after `done` messages. */
export function summarise(state: State, lookup: Lookup, done: number): string {
  const last = lookup.messages[done - 1];
  if (!last) return introductions[lookup.cached];
  return done < lookup.messages.length ? describeMessage(last) : describeResult(state, lookup);
}
