import { sum } from 'lockstep/figures/parts/sum.ts';
import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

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
export const durationMs = 300;
const serviceMs = 10;
/** The weight of the newest response time in the moving average. */
const smoothing = 0.5;

/** A request that a server accepted. Times are in milliseconds. */
interface ServedRequest {
  arrival: number;
  start: number;
  end: number;
}

export interface Simulation {
  /** Indexed by server. */
  served: ServedRequest[][];
  /** Arrival times of the requests that found their server's queue full. */
  dropped: number[];
}

/**
 * The tolerance makes a request that ends just as the next one arrives count as finished, despite rounding.
 */
const isInFlight = ({ end }: ServedRequest, now: number): boolean => end > now + 1e-9;
const countInFlight = (server: readonly ServedRequest[], now: number): number =>
  server.filter((request) => isInFlight(request, now)).length;

/** The moving average covers only completed requests, and starts at the normal service time. */
const movingAverage = (server: readonly ServedRequest[], now: number): number =>
  server
    .filter((request) => !isInFlight(request, now))
    .reduce((mean, { arrival, end }) => mean + smoothing * (end - arrival - mean), serviceMs);

/** The server with the lowest cost is chosen. Ties are broken by round robin. */
const costs: Record<State['policy'], (server: readonly ServedRequest[], now: number) => number> = {
  'round-robin': () => 0,
  connections: countInFlight,
  latency: (server, now) => Math.round(movingAverage(server, now) * (countInFlight(server, now) + 1)),
};

export function simulate({ rate, servers, places, lastMs, policy }: State): Simulation {
  const served = Array.from({ length: servers }, (): ServedRequest[] => []);
  const dropped: number[] = [];
  const cost = costs[policy];
  for (let index = 0; index < (rate * durationMs) / 1_000; index += 1) {
    const arrival = (index * 1_000) / rate;
    const rotated = [...served.slice(index % servers), ...served.slice(0, index % servers)];
    const server = rotated.reduce((best, next) => (cost(next, arrival) < cost(best, arrival) ? next : best));
    const start = Math.max(arrival, server.at(-1)?.end ?? 0);
    if (countInFlight(server, arrival) > places) dropped.push(arrival);
    else server.push({ arrival, start, end: start + (server === served.at(-1) ? lastMs : serviceMs) });
  }
  return { served, dropped };
}

export function summarise({ served, dropped }: Simulation): string {
  const latencies = served.flat().map(({ arrival, end }) => end - arrival);
  const mean = Math.round(sum(latencies) / latencies.length);
  const lost = `${dropped.length || 'none'} ${dropped.length > 1 ? 'are' : 'is'} dropped`;
  return `Of ${latencies.length + dropped.length} requests, ${lost}. Latency is ${mean}\u00a0ms on average and ${Math.round(Math.max(...latencies))}\u00a0ms at most.`;
}
