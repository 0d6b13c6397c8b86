import { duration } from '../../../src/figures/parts/quantity.ts';
import { elapsedMs, type Lookup, type DnsMessage, type State, type Participant } from './model.ts';

export const formatMs = (value: number): string => duration(value / 1000, 3);
export const formatSeconds = (value: number): string => duration(value, 2);
export const formatMinutes = (value: number): string => formatSeconds(value * 60);

const introductions: Readonly<Record<Lookup['cached'], string>> = {
  nothing: 'Nobody has asked this resolver for the shop’s address yet. How many servers will it have to ask?',
  address:
    'The resolver still has the address that it found for the first buyer. Will it check that it is still right?',
  delegation: 'The resolver’s copy of the address has expired. Will it start again at the root?',
};

const queryDescriptions: Readonly<Record<Participant, string>> = {
  browser: '',
  resolver: 'The browser asks its resolver for www.shop.example.',
  root: 'The resolver asks a root server. It has a built-in list of those.',
  tld: 'The resolver asks one of the servers for .example.',
  shop: 'The resolver asks the shop’s own name server.',
};

function describeMessage(message: DnsMessage): string {
  if (message.kind === 'query') return queryDescriptions[message.to];
  if (message.kind === 'address')
    return `The answer is the ${message.address} address, which may be kept for ${formatSeconds(message.remainingTtlS)}.`;
  return message.referTo === 'tld'
    ? 'The root server does not know the address, but it knows the servers for .example.'
    : 'This server does not know the address either, but it knows the shop’s name server.';
}

function describeResult(state: State, { cached, leftS, current, received, messages }: Lookup): string {
  const trips = messages.length === 2 ? 'One round trip' : `${messages.length / 2} round trips`;
  const cost = `${trips}, ${formatMs(elapsedMs(messages, state))}.`;
  const ttl = formatSeconds(state.ttlS);
  if (cached === 'nothing')
    return `${cost} The resolver asks three servers, each of which knows a little more than the last. It keeps the address for ${ttl}, and remembers the shop’s name server for longer.`;
  if (cached === 'delegation')
    return `${cost} The resolver still remembers the shop’s name server and asks only that one. The answer is the ${current} address, which may be kept for ${ttl}.`;
  if (received === current)
    return `${cost} The resolver answers from its copy, and will do so for another ${formatSeconds(leftS)}. No other server is asked.`;
  const since = state.askMin - state.moveMin;
  return `The shop moved ${since === 0 ? 'just now' : `${formatMinutes(since)} ago`}, but this buyer is sent to the old address. For another ${formatSeconds(leftS)}, so is everyone else who uses this resolver.`;
}

/** Describes the state after `done` messages. */
export function summarise(state: State, lookup: Lookup, done: number): string {
  const last = lookup.messages[done - 1];
  if (!last) return introductions[lookup.cached];
  return done < lookup.messages.length ? describeMessage(last) : describeResult(state, lookup);
}
