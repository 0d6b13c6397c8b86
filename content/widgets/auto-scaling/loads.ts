export type Load = 'sale' | 'day' | 'steady';

/** The simulation advances, and the scaling policy is evaluated, every 15 seconds. */
export const ticksPerMinute = 4;

/** The base load and the peak load, in requests per second. */
export const quiet = 140;
export const peak = 1400;
/** The constant load, chosen to be above the default target for two servers and well below it for three. */
export const steady = 145;

const hour = 60;
/** The start and end of the sale, in minutes since midnight, and the half-life of the load afterwards. */
export const sale = { begins: 10 * hour, ends: 10 * hour + 30, halvesMin: 5 };

const spans: Readonly<Record<Load, readonly [from: number, to: number]>> = {
  sale: [9 * hour + 55, 11 * hour],
  day: [0, 24 * hour],
  steady: [10 * hour, 12 * hour],
};

/** Requests per second at each tick, and the minute of the first tick. */
export function loadsOf({ load, growth }: { load: Load; growth: number }) {
  const [from, to] = spans[load];
  const at = { sale: (minute: number) => inSale(minute, growth), day: inDay, steady: () => steady }[load];
  const count = (to - from) * ticksPerMinute;
  return { from, loads: Array.from({ length: count }, (_, tick) => at(from + tick / ticksPerMinute)) };
}

function inSale(minute: number, growth: number): number {
  const { begins, ends, halvesMin } = sale;
  if (minute <= begins) return quiet;
  const rising = quiet * (1 + growth / 100) ** (minute - begins);
  const falling = peak * 0.5 ** Math.max(0, (minute - ends) / halvesMin);
  return Math.max(quiet, Math.min(rising, falling));
}

/** A daily cycle whose logarithm is a cosine. The load at 20:00 is ten times the load at 08:00. */
function inDay(minute: number): number {
  const phase = (2 * Math.PI * (minute - 20 * hour)) / (24 * hour);
  return quiet * (peak / quiet) ** ((1 + Math.cos(phase)) / 2);
}
