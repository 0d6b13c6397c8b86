import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

export const knobs = {
  /** Requests per second, evenly spaced. */
  rate: numberKnob(150, evenly(50, 250, 10)),
  servers: wholeKnob(1, 1, 4),
  /** Queue capacity per server, not counting the request in service. */
  places: wholeKnob(2, 0, 8),
  /** The service time of the last server. */
  lastMs: numberKnob(10, evenly(10, 50, 10)),
  policy: choiceKnob('round-robin', ['round-robin', 'connections', 'latency']),
};
export type State = StateOf<typeof knobs>;

/** Requests arrive for this long, which keeps them few enough to draw individually. */
export const shownMs = 300;
const serviceMs = 10;
/** The weight of the newest response time in the moving average. */
const newest = 0.5;

/** A request that a server accepted. Times are in milliseconds. */
export interface Served {
  arrival: number;
  start: number;
  end: number;
}

export interface Run {
  /** Indexed by server. */
  served: Served[][];
  /** Arrival times of the requests that found their server's queue full. */
  dropped: number[];
}

/**
 * The tolerance makes a request that ends just as the next one arrives count as finished, despite rounding.
 */
const isOpen = ({ end }: Served, now: number): boolean => end > now + 1e-9;
const openAt = (server: readonly Served[], now: number): number =>
  server.filter((one) => isOpen(one, now)).length;

/** The moving average covers only completed requests, and starts at the normal service time. */
const averageAt = (server: readonly Served[], now: number): number =>
  server
    .filter((one) => !isOpen(one, now))
    .reduce((mean, { arrival, end }) => mean + newest * (end - arrival - mean), serviceMs);

/** The server with the lowest cost is chosen. Ties are broken by round robin. */
const costs: Record<State['policy'], (server: readonly Served[], now: number) => number> = {
  'round-robin': () => 0,
  connections: openAt,
  latency: (server, now) => Math.round(averageAt(server, now) * (openAt(server, now) + 1)),
};

export function play({ rate, servers, places, lastMs, policy }: State): Run {
  const served = Array.from({ length: servers }, (): Served[] => []);
  const dropped: number[] = [];
  const cost = costs[policy];
  for (let turn = 0; turn < (rate * shownMs) / 1_000; turn += 1) {
    const arrival = (turn * 1_000) / rate;
    const inTurn = [...served.slice(turn % servers), ...served.slice(0, turn % servers)];
    const server = inTurn.reduce((best, next) => (cost(next, arrival) < cost(best, arrival) ? next : best));
    const start = Math.max(arrival, server.at(-1)?.end ?? 0);
    if (openAt(server, arrival) > places) dropped.push(arrival);
    else server.push({ arrival, start, end: start + (server === served.at(-1) ? lastMs : serviceMs) });
  }
  return { served, dropped };
}

export function sentence({ served, dropped }: Run): string {
  const times = served.flat().map(({ arrival, end }) => end - arrival);
  const mean = Math.round(times.reduce((sum, ms) => sum + ms, 0) / times.length);
  const lost = `${dropped.length || 'none'} ${dropped.length > 1 ? 'are' : 'is'} dropped`;
  return `Of ${times.length + dropped.length} requests, ${lost}. An answer takes ${mean}\u00a0ms on average, and ${Math.round(Math.max(...times))}\u00a0ms at most.`;
}
