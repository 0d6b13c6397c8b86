import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { generateLoad, ticksPerMinute, type LoadPattern } from './load-patterns.ts';

export const knobs = {
  load: choiceKnob<LoadPattern>('sale', ['sale', 'day', 'steady']),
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
export const serverCapacity = 100;
/** The price of a four-core server at five cents per core-hour. */
export const dollarsPerHour = 0.2;

/** The state at one tick. `load` and `rejected` are in requests per second. */
export interface Sample {
  minute: number;
  load: number;
  running: number;
  starting: number;
  rejected: number;
}

/** The number of servers needed to handle `load` requests per second at `percent` utilisation. */
export const serversNeeded = (load: number, percent: number): number =>
  Math.ceil((load * 100) / (serverCapacity * percent) - 1e-9);

/** Simulates the fleet under the chosen load. There is no queue: load above capacity is rejected. */
export function simulate(state: State): Sample[] {
  const { loads, from } = generateLoad(state);
  const fleet = createFleet(state, loads);
  return loads.map((load, tick) => {
    const { running, starting } = fleet.step(tick);
    const rejected = Math.max(0, load - running * serverCapacity);
    return { minute: from + tick / ticksPerMinute, load, running, starting, rejected };
  });
}

/**
 * A fleet with its scaling policy, which counts starting servers as capacity and scales in one server at a
 * time.
 */
function createFleet(state: State, loads: readonly number[]) {
  const { above, measure, coolMin, aheadMin, startMin } = state;
  const below = Math.min(state.below, above);
  const clamp = (count: number) => Math.max(state.least, Math.min(state.most, count));
  let running = clamp(serversNeeded(loads[0] ?? 0, above));
  let starting: number[] = []; // the tick at which each becomes ready
  let lastChange = -Infinity;

  const activateReady = (tick: number) => {
    const ready = starting.filter((at) => at <= tick).length;
    if (ready > 0) lastChange = tick;
    running += ready;
    starting = starting.filter((at) => at > tick);
  };
  const scheduledServers = (tick: number) => {
    const forecast = loads.slice(tick, tick + aheadMin * ticksPerMinute + 1);
    return clamp(aheadMin > 0 ? serversNeeded(Math.max(...forecast), above) : 0);
  };
  const scale = (tick: number) => {
    const utilisation = (loads[tick] ?? 0) / (running * serverCapacity);
    const measured = measure === 'processor' ? Math.min(1, utilisation) : utilisation;
    const reactive =
      measured * 100 > above ? clamp(serversNeeded(measured * running * serverCapacity, above)) : 0;
    const scheduled = scheduledServers(tick);
    const missing = Math.max(scheduled, reactive) - running - starting.length;
    if (missing > 0) {
      const ready = tick + Math.ceil(startMin * ticksPerMinute);
      starting.push(...Array.from({ length: missing }, () => ready));
    } else if (canScaleIn(tick, utilisation * 100) && running > scheduled) {
      running -= 1;
      lastChange = tick;
    }
  };
  const canScaleIn = (tick: number, utilisation: number) =>
    utilisation < below && starting.length === 0 && tick - lastChange >= coolMin * ticksPerMinute;

  return {
    step(tick: number) {
      activateReady(tick);
      scale(tick);
      activateReady(tick); // servers with no start-up time are ready in the same tick
      return { running, starting: starting.length };
    },
  };
}

export interface Totals {
  requests: number;
  rejected: number;
  /** Server-hours. Starting servers are billed too. */
  hours: number;
  launches: number;
  /** The largest net growth of the fleet. Any launches beyond this replace servers that were removed. */
  netGrowth: number;
}

export function totals(samples: readonly Sample[]): Totals {
  const sum = (of: (sample: Sample) => number) => samples.reduce((sizes, sample) => sizes + of(sample), 0);
  const seconds = 60 / ticksPerMinute;
  const hours = 1 / (60 * ticksPerMinute);
  const sizes = samples.map(({ running, starting }) => running + starting);
  let min = Infinity;
  return {
    requests: sum(({ load }) => load) * seconds,
    rejected: sum(({ rejected }) => rejected) * seconds,
    hours: sum(({ running, starting }) => running + starting) * hours,
    launches: sizes.reduce((count, now, tick) => count + Math.max(0, now - (sizes[tick - 1] ?? now)), 0),
    netGrowth: Math.max(...sizes.map((now) => now - (min = Math.min(min, now)))),
  };
}

/** The size and server-hours of a fixed fleet that handles the peak at the scale-out threshold. */
export function fixedFleet(samples: readonly Sample[], { above }: State) {
  const servers = serversNeeded(Math.max(...samples.map(({ load }) => load)), above);
  return { servers, hours: (servers * samples.length) / (60 * ticksPerMinute) };
}

/** The largest factor by which the load grows in any interval of `minutes`. */
export function maxGrowth(minutes: number, samples: readonly Sample[]): number {
  const offset = Math.ceil(minutes * ticksPerMinute);
  return Math.max(...samples.map(({ load }, tick) => (samples[tick + offset]?.load ?? 0) / load));
}

/**
 * The highest utilisation, in percent, that leaves headroom for the growth during start-up without a
 * schedule.
 */
export const safeUtilisation = ({ startMin }: State, samples: readonly Sample[]): number =>
  Math.round(100 / maxGrowth(startMin, samples));
