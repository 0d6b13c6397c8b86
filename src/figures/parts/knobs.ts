/**
 * A parameter that the reader can change: its default (`start`), its valid values and its format in links.
 */
export interface Knob<T> {
  readonly start: T;
  /** Whether a value from a prop or a link is valid. */
  holds(value: unknown): value is T;
  /** Parses a value from a link, or returns undefined if it is invalid. `tell` is the inverse. */
  read(text: string): T | undefined;
  tell(value: T): string;
}

/** A numeric knob. Its slider stops at `steps`; links and props may also use values in between. */
export interface NumberKnob extends Knob<number> {
  readonly steps: readonly number[];
}

/** A knob that ranges from the first to the last of `steps`, which must be ascending. */
export function numberKnob(start: number, steps: readonly number[]): NumberKnob {
  const min = steps[0] ?? start;
  const max = steps.at(-1) ?? start;
  const holds = (value: unknown): value is number =>
    typeof value === 'number' && value >= min && value <= max;
  return {
    start,
    steps,
    holds,
    read: (text) => (/^-?\d+(\.\d+)?$/.test(text) && holds(Number(text)) ? Number(text) : undefined),
    tell: (value) => String(value),
  };
}

/** A knob for the integers from `min` to `max`. */
export function wholeKnob(start: number, min: number, max: number): NumberKnob {
  const knob = numberKnob(start, evenly(min, max, 1));
  const holds = (value: unknown): value is number => knob.holds(value) && Number.isInteger(value);
  return { ...knob, holds, read: (text) => [knob.read(text)].find(holds) };
}

/** A knob for one of a fixed set of strings. */
export function choiceKnob<T extends string>(start: T, options: readonly T[]): Knob<T> {
  const holds = (value: unknown): value is T => options.includes(value as T);
  return { start, holds, read: (text) => [text].find(holds), tell: (value) => value };
}

/** `min`, `min + step`, … up to `max`, rounded to remove floating-point error. */
export function evenly(min: number, max: number, step: number): number[] {
  const count = Math.round((max - min) / step);
  return Array.from({ length: count + 1 }, (_, index) => roundOff(min + index * step));
}

/** Each of `digits` times each power of ten, from `min` to `max`: 1, 2, 5, 10, 20, … */
export function decades(min: number, max: number, digits: readonly number[] = [1, 2, 5]): number[] {
  const first = Math.floor(Math.log10(min));
  const last = Math.floor(Math.log10(max));
  return evenly(first, last, 1)
    .flatMap((power) => digits.map((digit) => roundOff(digit * 10 ** power)))
    .filter((value) => value >= min && value <= max);
}

const roundOff = (value: number): number => Number(value.toPrecision(12));

/** The index of the step nearest to `value`. */
export function nearest(steps: readonly number[], value: number): number {
  const distance = (step = Infinity) => Math.abs(step - value);
  return steps.reduce((best, step, index) => (distance(step) < distance(steps[best]) ? index : best), 0);
}
