/** A browser's cache with one URL: freshness and validation as in RFC 9111. */
import type { Message } from 'lockstep/figures/parts/exchange.tsx';
import { choiceKnob } from 'lockstep/figures/parts/knobs.ts';
import { movesKnob, type Machine } from 'lockstep/figures/parts/machine.ts';

export type Policy = 'max-age' | 'no-cache' | 'no-store';
export const knobs = {
  policy: choiceKnob<Policy>('max-age', ['max-age', 'no-cache', 'no-store']),
  moves: movesKnob,
};

export const maxAgeS = 60;
const waitS = 30;
const lastVersion = 9;
const party = { page: 0, cache: 1, server: 2 };

export interface State {
  version: number;
  copy?: { version: number; ageS: number };
  shown?: number;
  /** Set only directly after a load. */
  outcome?: 'hit' | 'outdated' | 200 | 304;
  /** The messages of the last move, if it was a load. */
  messages: Message[];
}

export const isFresh = ({ copy }: State, policy: Policy): boolean =>
  policy === 'max-age' && copy !== undefined && copy.ageS < maxAgeS;

function askServer(state: State, policy: Policy): string {
  const { copy, version } = state;
  const matches = copy?.version === version;
  state.messages.push(
    { from: party.cache, to: party.server, label: copy ? `If-None-Match: "v${copy.version}"` : 'GET' },
    { from: party.server, to: party.cache, label: matches ? '304, no body' : `200, ETag: "v${version}"` },
  );
  state.outcome = matches ? 304 : 200;
  state.shown = version;
  if (policy !== 'no-store') state.copy = { version, ageS: 0 };
  if (matches)
    return 'The ETag matches. The load takes a round trip but no download, and resets the copy’s age.';
  return `${copy ? 'The ETag differs' : 'The cache was empty'}, so the load takes a round trip and a full download.`;
}

function reuseCopy(state: State, version: number): string {
  state.shown = version;
  state.outcome = version === state.version ? 'hit' : 'outdated';
  return `The copy is less than ${maxAgeS} s old, so the browser sends no request.`;
}

function load(state: State, policy: Policy): string {
  state.messages = [{ from: party.page, to: party.cache, label: 'GET' }];
  const event =
    state.copy && isFresh(state, policy) ? reuseCopy(state, state.copy.version) : askServer(state, policy);
  state.messages.push({
    from: party.cache,
    to: party.page,
    label: `v${state.shown}`,
    wrong: state.outcome === 'outdated',
  });
  return event;
}

function wait(state: State): string {
  delete state.outcome;
  state.messages = [];
  if (state.copy) state.copy.ageS += waitS;
  return `${waitS} s pass. The cache does nothing until the next load.`;
}

function release(state: State): string {
  delete state.outcome;
  state.messages = [];
  state.version += 1;
  return `The server now has v${state.version}. It has no way to tell the browser’s cache.`;
}

export const machineFor = (policy: Policy): Machine<State> => ({
  start: () => ({ version: 1, messages: [] }),
  moves: (state) => [
    { id: 'load', actor: 'Customer', label: 'Load the file', enabled: true, run: () => load(state, policy) },
    {
      id: 'wait',
      actor: 'Customer',
      label: `Wait ${waitS} s`,
      enabled: (state.copy?.ageS ?? 0) <= maxAgeS,
      run: () => wait(state),
    },
    {
      id: 'release',
      actor: 'Shop',
      label: 'Release a new version',
      enabled: state.version < lastVersion,
      run: () => release(state),
    },
  ],
});
