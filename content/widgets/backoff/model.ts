import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob } from '../../../src/figures/parts/knobs.ts';

export const knobs = {
  /** All clients are disconnected at the same moment. */
  clients: numberKnob(10_000, decades(1_000, 100_000)),
  /** The delay between attempts: fixed, or doubled each time up to `maxDelayS`. */
  pause: choiceKnob('fixed', ['fixed', 'doubled']),
  /** The maximum random deviation of a delay, in percent. */
  jitter: numberKnob(0, evenly(0, 100, 10)),
};
export type State = StateOf<typeof knobs>;

const perSecond = 10; // ticks
/** The length of the outage, and the initial and maximum retry delay, in seconds. */
export const outageS = 10;
export const firstS = 1;
export const longestS = 8;
/** Connections that the server can accept per tick. A rejection costs a fortieth as much as a connection. */
export const capacity = 100;
export const refusal = 1 / 40;
/** The end of the plot, in seconds. */
export const endS = 60;
/** If no client connects for this many ticks after the end of the plot, the system never recovers. */
const longestLull = 3 * longestS * perSecond;

/** A tenth of a second. */
export interface Tick {
  /** Requests sent to the server, including during the outage. */
  sent: number;
  /** Clients connected so far. */
  connected: number;
}

export interface Course {
  ticks: Tick[];
  /** Seconds from the end of the outage until the last client connects; `Infinity` if it never does. */
  overS: number;
  /** Mean number of requests per client until then. */
  tries: number;
}

/** A fluid model of the clients in 100 ms ticks, starting when all of them are disconnected. */
export function course(state: State): Course {
  const { clients } = state;
  const retries = openRetries(state);
  const ticks: Tick[] = [{ sent: clients, connected: 0 }];
  retries.after(0, 0, clients);
  let [connected, requests, last] = [0, clients, endS * perSecond];
  for (let now = 1; connected < clients - 0.5 && now < last + longestLull; now += 1) {
    const due = retries.at(now);
    const sent = due.reduce((all, count) => all + count, 0);
    const taken = now < outageS * perSecond ? 0 : takenOf(sent);
    due.forEach((count, refusals) => retries.after(now, refusals + 1, count * (1 - taken / (sent || 1))));
    connected += taken;
    requests += sent;
    if (taken > 0) last = Math.max(last, now);
    ticks.push({ sent, connected });
  }
  const over = connected >= clients - 0.5;
  return {
    ticks,
    overS: over ? ticks.length / perSecond - outageS : Infinity,
    tries: over ? requests / clients : Infinity,
  };
}

/** How many of the requests in a tick are accepted, given that rejecting the rest also uses capacity. */
export const takenOf = (sent: number): number =>
  sent <= capacity ? sent : Math.max(0, (capacity - sent * refusal) / (1 - refusal));

export const secondOf = (tick: number): number => tick / perSecond;

/**
 * Schedules retries, grouped by rejection count. Jitter spreads a group over several ticks, which is stored
 * as a rate increase at the first tick and a decrease after the last.
 */
function openRetries({ pause, jitter }: State) {
  const kinds = pause === 'fixed' ? 1 : Math.log2(longestS / firstS) + 1;
  const flow = Array.from({ length: kinds }, () => 0);
  const changes = new Map<number, number[]>();
  const change = (tick: number, kind: number, by: number) => {
    const there = changes.get(tick) ?? flow.map(() => 0);
    there[kind] = (there[kind] ?? 0) + by;
    changes.set(tick, there);
  };
  return {
    at(now: number): readonly number[] {
      changes.get(now)?.forEach((by, kind) => (flow[kind] = Math.max(0, (flow[kind] ?? 0) + by)));
      changes.delete(now);
      return [...flow];
    },
    after(now: number, refusals: number, count: number) {
      if (count < 1e-9) return;
      const kind = Math.min(refusals, kinds - 1);
      const mean = firstS * 2 ** kind * perSecond;
      const spread = Math.min(mean - 1, Math.floor((mean * jitter) / 100));
      const each = count / (2 * spread + 1);
      change(now + mean - spread, kind, each);
      change(now + mean + spread + 1, kind, -each);
    },
  };
}
