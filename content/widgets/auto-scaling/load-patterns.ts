export type LoadPattern = 'sale' | 'day' | 'steady';

/** The simulation advances, and the scaling policy is evaluated, every 15 seconds. */
export const ticksPerMinute = 4;

/** The base load and the peak load, in requests per second. */
const baseLoad = 140;
const peakLoad = 1400;
/** The constant load, chosen to be above the default target for two servers and well below it for three. */
export const steadyLoad = 145;

const hour = 60;
/** The start and end of the sale, in minutes since midnight, and the half-life of the load afterwards. */
const sale = { startMinute: 10 * hour, endMinute: 10 * hour + 30, halfLifeMin: 5 };

const timeRanges: Readonly<Record<LoadPattern, readonly [from: number, to: number]>> = {
  sale: [9 * hour + 55, 11 * hour],
  day: [0, 24 * hour],
  steady: [10 * hour, 12 * hour],
};

/** Requests per second at each tick, and the minute of the first tick. */
export function generateLoad({ load, growth }: { load: LoadPattern; growth: number }) {
  const [from, to] = timeRanges[load];
  const loadAt = {
    sale: (minute: number) => saleLoad(minute, growth),
    day: dailyLoad,
    steady: () => steadyLoad,
  }[load];
  const count = (to - from) * ticksPerMinute;
  return { from, loads: Array.from({ length: count }, (_, tick) => loadAt(from + tick / ticksPerMinute)) };
}

function saleLoad(minute: number, growth: number): number {
  const { startMinute, endMinute, halfLifeMin } = sale;
  if (minute <= startMinute) return baseLoad;
  const rising = baseLoad * (1 + growth / 100) ** (minute - startMinute);
  const falling = peakLoad * 0.5 ** Math.max(0, (minute - endMinute) / halfLifeMin);
  return Math.max(baseLoad, Math.min(rising, falling));
}

/** A daily cycle whose logarithm is a cosine. The load at 20:00 is ten times the load at 08:00. */
function dailyLoad(minute: number): number {
  const phase = (2 * Math.PI * (minute - 20 * hour)) / (24 * hour);
  return baseLoad * (peakLoad / baseLoad) ** ((1 + Math.cos(phase)) / 2);
}
