import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';
import { loadsOf, ticksPerMinute, type Load } from './loads.ts';

export const knobs = {
  load: choiceKnob<Load>('sale', ['sale', 'day', 'steady']),
  /** Growth of the load per minute during a sale, in percent, until it reaches ten times the base load. */
  growth: numberKnob(20, [10, 15, 20, 30, 50, 100, 200, 900]),
  /** The scaling metric: the request rate, or CPU utilisation, which is capped at 100 %. */
  measure: choiceKnob('requests', ['requests', 'processor']),
  /** Utilisation thresholds for scaling out and scaling in, in percent. */
  above: numberKnob(70, evenly(10, 95, 1)),
  below: numberKnob(30, evenly(5, 95, 1)),
  /** Minutes from launching a server until it serves requests. */
  startMin: numberKnob(3, [0, 0.25, 0.5, 1, 1.5, 2, 3, 4, 5, 7, 10, 15]),
  /** The cooldown: minutes after the last change during which no server is removed. */
  coolMin: numberKnob(5, [0, 1, 2, 3, 5, 10, 15, 30]),
  /** Lead time of scheduled scaling, in minutes; 0 turns it off. */
  aheadMin: numberKnob(0, [0, 1, 2, 3, 5, 10, 15, 30]),
  least: wholeKnob(2, 1, 20),
  most: wholeKnob(40, 2, 60),
};
export type State = StateOf<typeof knobs>;

/** Requests per second that one server can handle. */
export const each = 100;
/** The price of a four-core server at five cents per core-hour. */
export const dollarsPerHour = 0.2;

/** The state at one tick. `load` and `rejected` are in requests per second. */
export interface Moment {
  minute: number;
  load: number;
  running: number;
  starting: number;
  refused: number;
}

/** The number of servers needed to handle `load` requests per second at `percent` utilisation. */
export const enough = (load: number, percent: number): number =>
  Math.ceil((load * 100) / (each * percent) - 1e-9);

/** Simulates the fleet under the chosen load. There is no queue: load above capacity is rejected. */
export function history(state: State): Moment[] {
  const { loads, from } = loadsOf(state);
  const fleet = openFleet(state, loads);
  return loads.map((load, tick) => {
    const { running, starting } = fleet.look(tick);
    const refused = Math.max(0, load - running * each);
    return { minute: from + tick / ticksPerMinute, load, running, starting, refused };
  });
}

/**
 * A fleet with its scaling policy, which counts starting servers as capacity and scales in one server at a
 * time.
 */
function openFleet(state: State, loads: readonly number[]) {
  const { above, measure, coolMin, aheadMin, startMin } = state;
  const below = Math.min(state.below, above);
  const within = (count: number) => Math.max(state.least, Math.min(state.most, count));
  let running = within(enough(loads[0] ?? 0, above));
  let starting: number[] = []; // the tick at which each becomes ready
  let changed = -Infinity;

  const admit = (tick: number) => {
    const ready = starting.filter((at) => at <= tick).length;
    if (ready > 0) changed = tick;
    running += ready;
    starting = starting.filter((at) => at > tick);
  };
  const byClock = (tick: number) => {
    const known = loads.slice(tick, tick + aheadMin * ticksPerMinute + 1);
    return within(aheadMin > 0 ? enough(Math.max(...known), above) : 0);
  };
  const decide = (tick: number) => {
    const busy = (loads[tick] ?? 0) / (running * each);
    const measured = measure === 'processor' ? Math.min(1, busy) : busy;
    const byRule = measured * 100 > above ? within(enough(measured * running * each, above)) : 0;
    const planned = byClock(tick);
    const missing = Math.max(planned, byRule) - running - starting.length;
    if (missing > 0) {
      const ready = tick + Math.ceil(startMin * ticksPerMinute);
      starting.push(...Array.from({ length: missing }, () => ready));
    } else if (mayGiveBack(tick, busy * 100) && running > planned) {
      running -= 1;
      changed = tick;
    }
  };
  const mayGiveBack = (tick: number, busy: number) =>
    busy < below && starting.length === 0 && tick - changed >= coolMin * ticksPerMinute;

  return {
    look(tick: number) {
      admit(tick);
      decide(tick);
      admit(tick); // servers with no start-up time are ready in the same tick
      return { running, starting: starting.length };
    },
  };
}

export interface Totals {
  came: number;
  refused: number;
  /** Server-hours. Starting servers are billed too. */
  hours: number;
  started: number;
  /** The largest net growth of the fleet. Any launches beyond this replace servers that were removed. */
  rise: number;
}

export function totals(moments: readonly Moment[]): Totals {
  const sum = (of: (moment: Moment) => number) => moments.reduce((all, moment) => all + of(moment), 0);
  const [seconds, hours] = [60 / ticksPerMinute, 1 / (60 * ticksPerMinute)];
  const all = moments.map(({ running, starting }) => running + starting);
  let least = Infinity;
  return {
    came: sum(({ load }) => load) * seconds,
    refused: sum(({ refused }) => refused) * seconds,
    hours: sum(({ running, starting }) => running + starting) * hours,
    started: all.reduce((count, now, tick) => count + Math.max(0, now - (all[tick - 1] ?? now)), 0),
    rise: Math.max(...all.map((now) => now - (least = Math.min(least, now)))),
  };
}

/** The size and server-hours of a fixed fleet that handles the peak at the scale-out threshold. */
export function fixedFleet(moments: readonly Moment[], { above }: State) {
  const machines = enough(Math.max(...moments.map(({ load }) => load)), above);
  return { machines, hours: (machines * moments.length) / (60 * ticksPerMinute) };
}

/** The largest factor by which the load grows in any interval of `minutes`. */
export function growthIn(minutes: number, moments: readonly Moment[]): number {
  const later = Math.ceil(minutes * ticksPerMinute);
  return Math.max(...moments.map(({ load }, tick) => (moments[tick + later]?.load ?? 0) / load));
}

/**
 * The highest utilisation, in percent, that leaves headroom for the growth during start-up without a
 * schedule.
 */
export const safeFor = ({ startMin }: State, moments: readonly Moment[]): number =>
  Math.round(100 / growthIn(startMin, moments));
