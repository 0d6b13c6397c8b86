import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Action, Input } from './trace.ts';

/** What has been done to the log when the figure opens, a letter for each act, as `actsOf` reads it. */
export interface Start {
  acts?: string;
}

export interface FigureModel {
  input: ReadonlySignal<Input>;
  canUndo: ReadonlySignal<boolean>;
  add: (act: Action) => void;
  undo: () => void;
  restart: () => void;
  /** Goes back to right after this act, counted from 1. */
  goTo: (step: number) => void;
}

const actionsBySymbol: Record<string, Action> = {
  '>': { act: 'read' },
  '*': { act: 'compact' },
  '/': { act: 'retain' },
  '!': { act: 'power', key: 'a' },
};

/** `a` appends a record with the key a; `>` reads on, `*` compacts, `/` retires what is old, and `!` is a loss of power. */
export const parseActions = (script: string): Action[] =>
  [...script].map((symbol) => actionsBySymbol[symbol] ?? { act: 'append', key: symbol });

/** As many acts as fit on a screen. */
const maxActions = 40;

export function createModel({ acts: script = 'abacbabca>' }: Start): FigureModel {
  const acts = signal<readonly Action[]>(parseActions(script));
  return {
    input: computed(() => ({ acts: acts.value })),
    canUndo: computed(() => acts.value.length > 0),
    add: (act) => void (acts.value = [...acts.value, act].slice(0, maxActions)),
    undo: () => void (acts.value = acts.value.slice(0, -1)),
    restart: () => void (acts.value = parseActions(script)),
    goTo: (step) => void (acts.value = acts.value.slice(0, step)),
  };
}
