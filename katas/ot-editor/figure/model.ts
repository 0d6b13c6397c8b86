import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Action, Input } from './input.ts';
import { findSituation } from './situations.ts';

/** The initial state: the ID of a situation in `situations.ts`, and a time within it in ms. */
export interface Start {
  situation?: string;
  at?: number;
}

/** An action without a timestamp: it happens at the current playback time. */
export type UntimedAction = Action extends infer A ? (A extends Action ? Omit<A, 'at'> : never) : never;

/** The reader's settings. Any change replays the simulation from the start. */
export interface FigureModel {
  situation: ReadonlySignal<string>;
  input: ReadonlySignal<Input>;
  /** The playback position in virtual ms. It may be fractional between two events. */
  time: ReadonlySignal<number>;
  choose(situation: string): void;
  /** Adds an action at the playback position and discards all later scripted actions. */
  act(untimed: UntimedAction): void;
  goTo(time: number): void;
}

/** Dragging a slider sets its value many times; only the last value at a given time counts. */
const replaces = (action: Action, old: Action): boolean =>
  action.does === 'delay' && old.does === 'delay' && old.who === action.who && old.at === action.at;

export function createModel({ situation: id = 'two-words', at }: Start): FigureModel {
  const first = findSituation(id);
  const situation = signal(first.id);
  const actions = signal(first.actions);
  const time = signal(at ?? first.at);
  const input = computed((): Input => {
    const { text, people } = findSituation(situation.value);
    return { text, people, actions: actions.value };
  });
  return {
    situation,
    input,
    time,
    choose: (chosen) =>
      batch(() => {
        const next = findSituation(chosen);
        situation.value = next.id;
        actions.value = next.actions;
        time.value = next.at;
      }),
    act(untimed) {
      const action: Action = { ...untimed, at: Math.floor(time.value) };
      const past = actions.value.filter((old) => old.at <= time.value && !replaces(action, old));
      actions.value = [...past, action];
    },
    goTo: (to) => {
      time.value = to;
    },
  };
}
