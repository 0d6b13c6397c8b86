import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Action, Input } from './trace.ts';

/** The initial actions, one character each; see `parseActions`. */
export interface Start {
  acts?: string;
}

export interface FigureModel {
  input: ReadonlySignal<Input>;
  canUndo: ReadonlySignal<boolean>;
  add: (act: Action) => void;
  undo: () => void;
  restart: () => void;
  /** Drops all actions after this step, counted from 1. */
  goTo: (step: number) => void;
}

const actionsBySymbol: Record<string, Action> = {
  '>': { act: 'read' },
  '*': { act: 'compact' },
  '/': { act: 'retain' },
  '!': { act: 'power', key: 'a' },
};

/** `a` appends a record with key a, `>` reads, `*` compacts, `/` applies retention and `!` cuts the power. */
export const parseActions = (script: string): Action[] =>
  [...script].map((symbol) => actionsBySymbol[symbol] ?? { act: 'append', key: symbol });

/** More actions would not fit on the screen. */
const maxActions = 40;

export function createModel({ acts: script = 'abacbabca>' }: Start): FigureModel {
  const acts = signal<readonly Action[]>(parseActions(script));
  return {
    input: computed(() => ({ acts: acts.value })),
    canUndo: computed(() => acts.value.length > 0),
    add: (act) => {
      acts.value = [...acts.value, act].slice(0, maxActions);
    },
    undo: () => {
      acts.value = acts.value.slice(0, -1);
    },
    restart: () => {
      acts.value = parseActions(script);
    },
    goTo: (step) => {
      acts.value = acts.value.slice(0, step);
    },
  };
}
