/** An axis of a plot. */
export interface Axis {
  /** The axis label, including the unit. */
  name: string;
  min: number;
  max: number;
  /** Whether the scale is logarithmic. Requires `min` > 0. */
  log?: boolean;
  /** Tick values. Computed if omitted. */
  ticks?: readonly number[];
  print?: (value: number) => string;
}

/** The position of `value` in percent: 0 at `min` and 100 at `max`. Not clamped. */
export function placeOn({ min, max, log }: Axis, value: number): number {
  const [from, at, to] = log ? [Math.log(min), Math.log(value), Math.log(max)] : [min, value, max];
  return (100 * (at - from)) / (to - from);
}

/** The tick values: the axis's own, powers of ten on a logarithmic axis, or about `count` round values. */
export function ticksOf(axis: Axis, count = 5): readonly number[] {
  if (axis.ticks) return axis.ticks;
  if (axis.log) return powersIn(axis.min, axis.max);
  const step = roundStep((axis.max - axis.min) / count);
  const first = Math.ceil(axis.min / step);
  const last = Math.floor(axis.max / step);
  return Array.from({ length: last - first + 1 }, (_, index) =>
    Number(((first + index) * step).toPrecision(12)),
  );
}

function powersIn(min: number, max: number): number[] {
  const first = Math.ceil(Math.log10(min) - 1e-9);
  const last = Math.floor(Math.log10(max) + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, index) => 10 ** (first + index));
}

/** The smallest of 1, 2, 5, 10, 20, … that is at least `step`. */
function roundStep(step: number): number {
  const power = 10 ** Math.floor(Math.log10(step));
  return power * ([1, 2, 5].find((digit) => digit * power >= step * (1 - 1e-9)) ?? 10);
}

/** Rounds up to a round axis maximum, so that the axis does not move with every small change. */
export function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 1.5, 2, 3, 5, 7].find((digit) => digit * power >= value) ?? 10);
}
