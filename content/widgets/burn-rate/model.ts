import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob } from 'lockstep/figures/parts/knobs.ts';
import { duration, percent } from 'lockstep/figures/parts/quantity.ts';

export const knobs = {
  /** The error rate during the incident, in percent. It is zero before and after. */
  errors: numberKnob(2, [0.5, 1, 2, 3, 5, 10, 20, 50, 100]),
  lastsMin: numberKnob(60, [1, 2, 5, 10, 20, 30, 45, 60]),
  /** The length of the alert's averaging window. */
  windowMin: numberKnob(60, [1, 5, 15, 30, 60]),
};
export type State = StateOf<typeof knobs>;

/** The error rate, in percent, for a burn rate of 14.4 with an SLO of 99.9 %. */
export const threshold = 1.44;
/** The error budget of 0.1 % over 30 days, in percent-minutes. */
const budget = 0.1 * 30 * 24 * 60;

/** The error rate, in percent, over the window that ends `minute` minutes into the incident. */
export function windowAverage({ errors, lastsMin, windowMin }: State, minute: number): number {
  const overlap = Math.min(minute, lastsMin) - Math.max(0, minute - windowMin);
  return (errors * Math.max(0, overlap)) / windowMin;
}

/** The interval, in minutes, during which the average exceeds the threshold, if there is one. */
export function alertInterval({
  errors,
  lastsMin,
  windowMin,
}: State): { from: number; to: number } | undefined {
  const from = (threshold / errors) * windowMin;
  return from < Math.min(lastsMin, windowMin) ? { from, to: lastsMin + windowMin - from } : undefined;
}

export function summarise(state: State): string {
  const alert = alertInterval(state);
  const used = `The incident uses ${percent((state.errors * state.lastsMin) / budget)} of the error budget.`;
  if (!alert) return `No alert fires. ${used}`;
  return `The alert fires after ${duration(alert.from * 60, 2)} and resolves ${duration((alert.to - state.lastsMin) * 60, 2)} after the last error. ${used}`;
}
