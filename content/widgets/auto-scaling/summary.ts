import { counted, duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { steadyLoad } from './load-patterns.ts';
import {
  serverCapacity,
  serversNeeded,
  maxGrowth,
  safeUtilisation,
  totals,
  type Sample,
  type State,
  type Totals,
} from './model.ts';

const formatMinutes = (count: number) => duration(count * 60);
const formatPercent = (value: number) => percent(value / 100);

/** Says whether scaling keeps up with the load, and whether it flaps. */
export function summarise(state: State, samples: readonly Sample[]): string {
  const sums = totals(samples);
  const parts =
    state.load === 'steady'
      ? [describeSteadyLoad(state)]
      : [describeGrowth(state, samples), describeRejections(state, samples, sums)];
  return [...parts, describeFlapping(state, sums)].filter((part) => part !== '').join(' ');
}

/** Describes how much the load grows while a server starts. */
function describeGrowth({ load, growth, startMin }: State, samples: readonly Sample[]): string {
  const times = rounded(maxGrowth(startMin, samples), 3);
  const grows =
    load === 'day'
      ? `On an ordinary day, the load never grows by more than ${percent(maxGrowth(1, samples) - 1)} per minute`
      : growth === 900
        ? 'The load grows tenfold within a minute'
        : `The load grows by ${formatPercent(growth)} per minute`;
  if (startMin === 0) return `${grows}, and a new server is ready immediately.`;
  return `${grows}, and a new server takes ${formatMinutes(startMin)} to start. By then, the load is up to ${times} times as high.`;
}

function describeRejections(
  state: State,
  samples: readonly Sample[],
  { rejected, requests }: Totals,
): string {
  const { above, measure, most } = state;
  const headroom = rounded(100 / above, 3);
  if (rejected < 1) return explainNoRejections(state, samples);
  const lost = `${rounded(rejected)} requests are rejected (${percent(rejected / requests)}).`;
  if (Math.max(...samples.map(({ load }) => load)) > most * serverCapacity)
    return `${lost} The fleet is limited to ${counted(most, 'server')}, but the peak needs ${serversNeeded(Math.max(...samples.map(({ load }) => load)), 100)}.`;
  const capped =
    measure === 'processor'
      ? ` CPU utilisation cannot exceed 100 %, so each step grows the fleet by a factor of only about ${headroom}.`
      : '';
  const safe = safeUtilisation(state, samples);
  if (above <= safe) return `${lost}${capped}`;
  return `Servers at ${formatPercent(above)} utilisation can handle only ${headroom} times their current load. ${lost}${capped || ` A threshold of about ${formatPercent(safe)} would prevent this.`}`;
}

function explainNoRejections(
  { above, aheadMin, startMin, least }: State,
  samples: readonly Sample[],
): string {
  const headroom = 100 / above;
  const limit = `${rounded(headroom, 3)} times their current load`;
  if (aheadMin >= startMin && aheadMin > 0)
    return 'Scheduled scaling starts the servers early enough, so no requests are rejected.';
  if (headroom >= maxGrowth(startMin, samples))
    return `Servers at ${formatPercent(above)} utilisation can handle ${limit}, so no requests are rejected.`;
  if (Math.max(...samples.map(({ load }) => load)) <= least * serverCapacity)
    return `The minimum of ${counted(least, 'server')} is enough for the peak, so no requests are rejected.`;
  if (aheadMin > 0)
    return 'Scheduled scaling starts servers slightly early, and headroom covers the rest, so no requests are rejected.';
  return `Servers at ${formatPercent(above)} utilisation can handle only ${limit}. But the fleet size is rounded up to whole servers, which adds just enough capacity here, so no requests are rejected.`;
}

/** Describes where the fleet settles under constant load. */
function describeSteadyLoad({ above, below, least }: State): string {
  const count = Math.max(least, serversNeeded(steadyLoad, above));
  const utilisation = (servers: number) =>
    formatPercent(Math.round((steadyLoad / (servers * serverCapacity)) * 100));
  const limits = `between ${formatPercent(Math.min(below, above))} and ${formatPercent(above)}`;
  const describeSize = (servers: number) =>
    `${servers} ${servers === 1 ? 'runs' : 'run'} at ${utilisation(servers)}`;
  if (count === least || (steadyLoad * 100) / (count * serverCapacity) >= Math.min(below, above))
    return `The load is constant, and so is the number of servers: ${describeSize(count)} utilisation, ${count === least ? 'and the fleet is at its minimum size' : limits}.`;
  return `The load is constant, but the number of servers oscillates: ${describeSize(count)} utilisation, below ${formatPercent(Math.min(below, above))}, so one is removed; ${describeSize(count - 1)}, above ${formatPercent(above)}, so one is added.`;
}

function describeFlapping({ load }: State, { launches, netGrowth }: Totals): string {
  const relaunches = launches - netGrowth;
  if (relaunches < 3) return '';
  return load === 'steady'
    ? `A server is launched ${launches} times in two hours.`
    : `The policy removes and relaunches a server ${relaunches} times, because the two thresholds are too close together.`;
}
