import { counted, duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { steady } from './loads.ts';
import { each, enough, growthIn, safeFor, totals, type Moment, type State, type Totals } from './model.ts';

const minutes = (count: number) => duration(count * 60);
const share = (value: number) => percent(value / 100);

/** Says whether scaling keeps up with the load, and whether it flaps. */
export function sentence(state: State, moments: readonly Moment[]): string {
  const sums = totals(moments);
  const said =
    state.load === 'steady' ? [calm(state)] : [late(state, moments), outcome(state, moments, sums)];
  return [...said, swings(state, sums)].filter((part) => part !== '').join(' ');
}

/** Describes how much the load grows while a server starts. */
function late({ load, growth, startMin }: State, moments: readonly Moment[]): string {
  const times = rounded(growthIn(startMin, moments), 3);
  const grows =
    load === 'day'
      ? `On an ordinary day, the load never grows by more than ${percent(growthIn(1, moments) - 1)} a minute`
      : growth === 900
        ? 'The load grows tenfold within a minute'
        : `The load grows by ${share(growth)} a minute`;
  if (startMin === 0) return `${grows}, and a new machine is ready at once.`;
  return `${grows}, and a new machine takes ${minutes(startMin)} to start. By then, the load is up to ${times} times what it was.`;
}

function outcome(state: State, moments: readonly Moment[], { refused, came }: Totals): string {
  const { above, measure, most } = state;
  const room = rounded(100 / above, 3);
  if (refused < 1) return spared(state, moments);
  const lost = `${rounded(refused)} requests are refused (${percent(refused / came)}).`;
  if (Math.max(...moments.map(({ load }) => load)) > most * each)
    return `${lost} No more than ${counted(most, 'machine')} may run, and the peak needs ${enough(Math.max(...moments.map(({ load }) => load)), 100)}.`;
  const capped =
    measure === 'processor'
      ? ` A processor is never more than 100 % busy, so the rule asks for no more than ${room} times as many machines at a time.`
      : '';
  const safe = safeFor(state, moments);
  if (above <= safe) return `${lost}${capped}`;
  return `Machines that are ${share(above)} busy can handle only ${room} times their present load. ${lost}${capped || ` If they were kept below about ${share(safe)}, none would be.`}`;
}

function spared({ above, aheadMin, startMin, least }: State, moments: readonly Moment[]): string {
  const room = 100 / above;
  const can = `${rounded(room, 3)} times their present load`;
  if (aheadMin >= startMin && aheadMin > 0)
    return 'The schedule starts machines early enough, and nothing is refused.';
  if (room >= growthIn(startMin, moments))
    return `Machines that are ${share(above)} busy can handle ${can}, so nothing is refused.`;
  if (Math.max(...moments.map(({ load }) => load)) <= least * each)
    return `There are never fewer than ${counted(least, 'machine')}, enough for the peak, so nothing is refused.`;
  if (aheadMin > 0)
    return 'The schedule starts machines a little early, and those that run have room for the rest, so nothing is refused.';
  return `Machines that are ${share(above)} busy can handle only ${can}. But there are no fractions of a machine, so there is mostly a little more than the rule asks for. Here that is just enough, and nothing is refused.`;
}

/** Describes where the fleet settles under constant load. */
function calm({ above, below, least }: State): string {
  const count = Math.max(least, enough(steady, above));
  const busy = (machines: number) => share(Math.round((steady / (machines * each)) * 100));
  const limits = `between ${share(Math.min(below, above))} and ${share(above)}`;
  const are = (machines: number) => `${machines} ${machines === 1 ? 'is' : 'are'} ${busy(machines)} busy`;
  if (count === least || (steady * 100) / (count * each) >= Math.min(below, above))
    return `The load never changes, and neither does the number of machines: ${are(count)}, ${count === least ? 'and there may not be fewer' : limits}.`;
  return `The load never changes, but the number of machines does: ${are(count)}, less than ${share(Math.min(below, above))}, so one is removed; ${are(count - 1)}, more than ${share(above)}, so one is added.`;
}

function swings({ load }: State, { started, rise }: Totals): string {
  const again = started - rise;
  if (again < 3) return '';
  return load === 'steady'
    ? `A machine is started ${started} times in two hours.`
    : `A machine that had been removed is started again ${again} times: the two limits are too close together.`;
}
