import { counted, duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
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
      ? `On an ordinary day, the load never grows by more than ${percent(maxGrowth(1, samples) - 1)} a minute`
      : growth === 900
        ? 'The load grows tenfold within a minute'
        : `The load grows by ${formatPercent(growth)} a minute`;
  if (startMin === 0) return `${grows}, and a new machine is ready at once.`;
  return `${grows}, and a new machine takes ${formatMinutes(startMin)} to start. By then, the load is up to ${times} times what it was.`;
}

function describeRejections(
  state: State,
  samples: readonly Sample[],
  { rejected, requests }: Totals,
): string {
  const { above, measure, most } = state;
  const headroom = rounded(100 / above, 3);
  if (rejected < 1) return explainNoRejections(state, samples);
  const lost = `${rounded(rejected)} requests are refused (${percent(rejected / requests)}).`;
  if (Math.max(...samples.map(({ load }) => load)) > most * serverCapacity)
    return `${lost} No more than ${counted(most, 'machine')} may run, and the peak needs ${serversNeeded(Math.max(...samples.map(({ load }) => load)), 100)}.`;
  const capped =
    measure === 'processor'
      ? ` A processor is never more than 100 % busy, so the rule asks for no more than ${headroom} times as many machines at a time.`
      : '';
  const safe = safeUtilisation(state, samples);
  if (above <= safe) return `${lost}${capped}`;
  return `Machines that are ${formatPercent(above)} busy can handle only ${headroom} times their present load. ${lost}${capped || ` If they were kept below about ${formatPercent(safe)}, none would be.`}`;
}

function explainNoRejections(
  { above, aheadMin, startMin, least }: State,
  samples: readonly Sample[],
): string {
  const headroom = 100 / above;
  const limit = `${rounded(headroom, 3)} times their present load`;
  if (aheadMin >= startMin && aheadMin > 0)
    return 'The schedule starts machines early enough, and nothing is refused.';
  if (headroom >= maxGrowth(startMin, samples))
    return `Machines that are ${formatPercent(above)} busy can handle ${limit}, so nothing is refused.`;
  if (Math.max(...samples.map(({ load }) => load)) <= least * serverCapacity)
    return `There are never fewer than ${counted(least, 'machine')}, enough for the peak, so nothing is refused.`;
  if (aheadMin > 0)
    return 'The schedule starts machines a little early, and those that run have room for the rest, so nothing is refused.';
  return `Machines that are ${formatPercent(above)} busy can handle only ${limit}. But there are no fractions of a machine, so there is mostly a little more than the rule asks for. Here that is just enough, and nothing is refused.`;
}

/** Describes where the fleet settles under constant load. */
function describeSteadyLoad({ above, below, least }: State): string {
  const count = Math.max(least, serversNeeded(steadyLoad, above));
  const utilisation = (servers: number) =>
    formatPercent(Math.round((steadyLoad / (servers * serverCapacity)) * 100));
  const limits = `between ${formatPercent(Math.min(below, above))} and ${formatPercent(above)}`;
  const describeSize = (servers: number) =>
    `${servers} ${servers === 1 ? 'is' : 'are'} ${utilisation(servers)} busy`;
  if (count === least || (steadyLoad * 100) / (count * serverCapacity) >= Math.min(below, above))
    return `The load never changes, and neither does the number of machines: ${describeSize(count)}, ${count === least ? 'and there may not be fewer' : limits}.`;
  return `The load never changes, but the number of machines does: ${describeSize(count)}, less than ${formatPercent(Math.min(below, above))}, so one is removed; ${describeSize(count - 1)}, more than ${formatPercent(above)}, so one is added.`;
}

function describeFlapping({ load }: State, { launches, netGrowth }: Totals): string {
  const relaunches = launches - netGrowth;
  if (relaunches < 3) return '';
  return load === 'steady'
    ? `A machine is started ${launches} times in two hours.`
    : `A machine that had been removed is started again ${relaunches} times: the two limits are too close together.`;
}
