import { duration } from '../../../src/figures/parts/quantity.ts';
import { passed, type LookUp, type Sent, type State, type Who } from './model.ts';

export const ms = (value: number): string => duration(value / 1000, 3);
export const seconds = (value: number): string => duration(value, 2);
export const minutes = (value: number): string => seconds(value * 60);

const before: Readonly<Record<LookUp['knows'], string>> = {
  nothing: 'Nobody has asked this resolver for the shop’s address yet. How many servers will it have to ask?',
  copy: 'The resolver still has the address that it found for the first buyer. Will it check that it is still right?',
  way: 'The resolver’s copy of the address has expired. Will it start again at the root?',
};

const asks: Readonly<Record<Who, string>> = {
  browser: '',
  resolver: 'The browser asks its resolver for www.shop.example.',
  root: 'The resolver asks a root server. It has a built-in list of those.',
  tld: 'The resolver asks one of the servers for .example.',
  shop: 'The resolver asks the shop’s own name server.',
};

function step(message: Sent): string {
  if (message.says === 'question') return asks[message.to];
  if (message.says === 'address')
    return `The answer is the ${message.address} address, which may be kept for ${seconds(message.goodForS)}.`;
  return message.whom === 'tld'
    ? 'The root server does not know the address, but it knows the servers for .example.'
    : 'This server does not know the address either, but it knows the shop’s name server.';
}

function outcome(state: State, { knows, leftS, now, told, sent }: LookUp): string {
  const trips = sent.length === 2 ? 'One round trip' : `${sent.length / 2} round trips`;
  const cost = `${trips}, ${ms(passed(sent, state))}.`;
  const life = seconds(state.ttlS);
  if (knows === 'nothing')
    return `${cost} The resolver asks three servers, each of which knows a little more than the last. It keeps the address for ${life}, and remembers the shop’s name server for longer.`;
  if (knows === 'way')
    return `${cost} The resolver still remembers the shop’s name server and asks only that one. The answer is the ${now} address, which may be kept for ${life}.`;
  if (told === now)
    return `${cost} The resolver answers from its copy, and will do so for another ${seconds(leftS)}. No other server is asked.`;
  const since = state.askMin - state.moveMin;
  return `The shop moved ${since === 0 ? 'just now' : `${minutes(since)} ago`}, but this buyer is sent to the old address. For another ${seconds(leftS)}, so is everyone else who uses this resolver.`;
}

/** Describes the state after `done` messages. */
export function sentence(state: State, look: LookUp, done: number): string {
  const last = look.sent[done - 1];
  if (!last) return before[look.knows];
  return done < look.sent.length ? step(last) : outcome(state, look);
}
