import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Action, Input } from './input.ts';
import { findSituation } from './situations.ts';

/** Where the figure starts: a situation of `situations.ts`, and after how many of its actions. */
export interface Start {
  situation?: string;
  at?: number;
}

/** What the reader has chosen. Any change plays everything again, from the start. */
export interface FigureModel {
  situation: ReadonlySignal<string>;
  input: ReadonlySignal<Input>;
  /** After how many actions the notes are looked at. */
  position: ReadonlySignal<number>;
  selectSituation(situation: string): void;
  /** Does something at the position that is looked at, in place of what the script had in store after it. */
  act(action: Action): void;
  goTo(position: number): void;
  /** Goes on to the next action; false if there is none after it. */
  step(): boolean;
}

export function createModel({ situation: id = 'packing', at }: Start): FigureModel {
  const initial = findSituation(id);
  const situation = signal(initial.id);
  const actions = signal(initial.actions);
  const position = signal(at ?? initial.at);
  const input = computed((): Input => {
    const { kind, people } = findSituation(situation.value);
    return { kind, people, actions: actions.value };
  });
  const goTo = (to: number) => {
    position.value = Math.min(actions.value.length, Math.max(0, to));
  };
  return {
    situation,
    input,
    position,
    selectSituation: (chosen) =>
      batch(() => {
        const next = findSituation(chosen);
        situation.value = next.id;
        actions.value = next.actions;
        position.value = next.at;
      }),
    act: (action) =>
      batch(() => {
        actions.value = [...actions.value.slice(0, position.value), action];
        position.value = actions.value.length;
      }),
    goTo,
    step() {
      goTo(position.value + 1);
      return position.value < actions.value.length;
    },
  };
}
