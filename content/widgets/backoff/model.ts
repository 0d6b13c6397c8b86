import { sum } from 'lockstep/figures/parts/sum.ts';
import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** All clients are disconnected at the same moment. */
  clients: numberKnob(10_000, decades(1_000, 100_000)),
  /** The delay between attempts: fixed, or doubled each time up to `maxDelayS`. */
  pause: choiceKnob('fixed', ['fixed', 'doubled']),
  /** The maximum random deviation of a delay, in percent. */
  jitter: numberKnob(0, evenly(0, 100, 10)),
};
export type State = StateOf<typeof knobs>;

const ticksPerSecond = 10; // ticks
/** The length of the outage, and the initial and maximum retry delay, in seconds. */
export const outageS = 10;
export const initialDelayS = 1;
export const maxDelayS = 8;
/** Connections that the server can accept per tick. A rejection costs a fortieth as much as a connection. */
export const capacity = 100;
export const rejectionCost = 1 / 40;
/** The end of the plot, in seconds. */
export const endS = 60;
/** If no client connects for this many ticks after the end of the plot, the system never recovers. */
const maxStallTicks = 3 * maxDelayS * ticksPerSecond;

/** A tenth of a second. */
interface Tick {
  /** Requests sent to the server, including during the outage. */
  sent: number;
  /** Clients connected so far. */
  connected: number;
}

export interface Simulation {
  ticks: Tick[];
  /** Seconds from the end of the outage until the last client connects; `Infinity` if it never does. */
  recoveryS: number;
  /** Mean number of requests per client until then. */
  requestsPerClient: number;
}

/** A fluid model of the clients in 100 ms ticks, starting when all of them are disconnected. */
export function simulate(state: State): Simulation {
  const { clients } = state;
  const retries = createRetrySchedule(state);
  const ticks: Tick[] = [{ sent: clients, connected: 0 }];
  retries.schedule(0, 0, clients);
  let connected = 0;
  let requests = clients;
  let last = endS * ticksPerSecond;
  for (let now = 1; connected < clients - 0.5 && now < last + maxStallTicks; now += 1) {
    const due = retries.dueAt(now);
    const sent = sum(due);
    const accepted = now < outageS * ticksPerSecond ? 0 : acceptedRequests(sent);
    due.forEach((count, rejections) =>
      retries.schedule(now, rejections + 1, count * (1 - accepted / (sent || 1))),
    );
    connected += accepted;
    requests += sent;
    if (accepted > 0) last = Math.max(last, now);
    ticks.push({ sent, connected });
  }
  const recovered = connected >= clients - 0.5;
  return {
    ticks,
    recoveryS: recovered ? ticks.length / ticksPerSecond - outageS : Infinity,
    requestsPerClient: recovered ? requests / clients : Infinity,
  };
}

/** How many of the requests in a tick are accepted, given that rejecting the rest also uses capacity. */
export const acceptedRequests = (sent: number): number =>
  sent <= capacity ? sent : Math.max(0, (capacity - sent * rejectionCost) / (1 - rejectionCost));

export const tickToSeconds = (tick: number): number => tick / ticksPerSecond;

/**
 * Schedules retries, grouped by rejection count. Jitter spreads a group over several ticks, which is stored
 * as a rate increase at the first tick and a decrease after the last.
 */
function createRetrySchedule({ pause, jitter }: State) {
  const levels = pause === 'fixed' ? 1 : Math.log2(maxDelayS / initialDelayS) + 1;
  const flow = Array.from({ length: levels }, () => 0);
  const changes = new Map<number, number[]>();
  const change = (tick: number, level: number, by: number) => {
    const deltas = changes.get(tick) ?? flow.map(() => 0);
    deltas[level] = (deltas[level] ?? 0) + by;
    changes.set(tick, deltas);
  };
  return {
    dueAt(now: number): readonly number[] {
      changes.get(now)?.forEach((by, level) => (flow[level] = Math.max(0, (flow[level] ?? 0) + by)));
      changes.delete(now);
      return [...flow];
    },
    schedule(now: number, rejections: number, count: number) {
      if (count < 1e-9) return;
      const level = Math.min(rejections, levels - 1);
      const mean = initialDelayS * 2 ** level * ticksPerSecond;
      const spread = Math.min(mean - 1, Math.floor((mean * jitter) / 100));
      const perTick = count / (2 * spread + 1);
      change(now + mean - spread, level, perTick);
      change(now + mean + spread + 1, level, -perTick);
    },
  };
}
