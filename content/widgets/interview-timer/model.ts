import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

export const knobs = {
  /** Minutes available for the design, excluding introductions. */
  minutes: numberKnob(45, evenly(30, 60, 5)),
  /** Elapsed seconds. */
  at: wholeKnob(0, 0, 60 * 60),
};
export type State = StateOf<typeof knobs>;

/** The steps of a 45-minute design interview, each with its end minute and expected result. */
const plan = [
  {
    name: 'Requirements',
    end: 5,
    goal: 'three things it does, what it leaves out, and two promises in numbers',
  },
  { name: 'Estimates', end: 8, goal: 'requests a second, bytes a year, and which of them is the hard one' },
  { name: 'First design', end: 15, goal: 'the smallest drawing in which every requirement works' },
  { name: 'Interface and data', end: 20, goal: 'the calls, the tables, and the key that finds a row' },
  { name: 'Scaling', end: 35, goal: 'the part that breaks first, mended, and then the next one' },
  {
    name: 'Failures and trade-offs',
    end: 45,
    goal: 'what is lost when a machine dies, and what you gave up',
  },
] as const;

interface Step {
  name: string;
  goal: string;
  /** In whole minutes from the start. */
  from: number;
  to: number;
}

/** Scales the steps to an interview of the given length. */
export function scheduleSteps(minutes: number): Step[] {
  const scaled = (end: number) => Math.round((end * minutes) / 45);
  return plan.map(({ name, goal, end }, index) => ({
    name,
    goal,
    from: scaled(plan[index - 1]?.end ?? 0),
    to: scaled(end),
  }));
}

/** The index of the current step and its remaining seconds; `undefined` once the time is up. */
export function stepAt({ minutes, at }: State): { index: number; remainingS: number } | undefined {
  const steps = scheduleSteps(minutes);
  const index = steps.findIndex(({ to }) => at < to * 60);
  const step = steps[index];
  return step && { index, remainingS: step.to * 60 - at };
}

/** Formats seconds as `7:05`. */
export const formatClock = (seconds: number): string =>
  `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
