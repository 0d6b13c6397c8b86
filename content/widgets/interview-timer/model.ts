import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { scheduleSteps } from 'lockstep/figures/parts/interview-plan.ts';
import { evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** Minutes available for the design, excluding introductions. */
  minutes: numberKnob(45, evenly(30, 60, 5)),
  /** Elapsed seconds. */
  at: wholeKnob(0, 0, 60 * 60),
};
export type State = StateOf<typeof knobs>;

export { formatClock, scheduleSteps } from 'lockstep/figures/parts/interview-plan.ts';

/** The index of the current step and its remaining seconds; `undefined` once the time is up. */
export function stepAt({ minutes, at }: State): { index: number; remainingS: number } | undefined {
  const steps = scheduleSteps(minutes);
  const index = steps.findIndex(({ to }) => at < to * 60);
  const step = steps[index];
  return step && { index, remainingS: step.to * 60 - at };
}
