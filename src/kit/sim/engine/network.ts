import type { Random } from '../../random.ts';

const { floor, max } = Math;

/** A distribution of one-way latencies, in whole ms from `low` to `high`. */
export interface Latency {
  readonly low: number;
  readonly high: number;
  /**
   * Default: `uniform`. With `long-tail`, most latencies are close to `low`, and about one in k exceeds k
   * times `low` (a Pareto distribution with exponent 1, bounded by `high`).
   */
  readonly shape?: 'uniform' | 'long-tail';
}

/** The network's behaviour when no fault is active. */
export interface NetworkOptions {
  /** Default: uniform from 1 to 10 ms. */
  readonly latency?: Latency;
  /** The probability that a message is lost. Default: 0. */
  readonly loss?: number;
  /** The probability that a message is delivered twice. Default: 0. */
  readonly duplication?: number;
  /**
   * Whether messages between two nodes arrive in the order sent, as over one TCP connection. Default: false.
   */
  readonly ordered?: boolean;
}

/** The combined effect of the active faults on every link. */
export interface LinkFaults {
  loss: number;
  duplication: number;
  /** The maximum extra latency of a message, in ms. */
  delay: number;
}

/** One direction between two nodes. */
interface Link {
  readonly random: Random;
  cut: boolean;
  lastArrival: number;
}

/**
 * Maps `u`, uniform in [0, 1), to a latency. It uses only basic arithmetic, which is identical in every
 * engine, unlike `Math.log` and `Math.pow`.
 */
export const drawLatency = ({ low, high, shape }: Latency, u: number): number => {
  if (shape === 'long-tail') return floor((low + 1) / (1 - u * (1 - (low + 1) / (high + 1)))) - 1;
  return low + floor(u * (high - low + 1));
};

/**
 * Decides whether and when each message arrives. Every link has its own generator, and every message draws
 * the same amount of numbers, so removing a fault from a schedule does not change what happens to other
 * messages.
 */
export class ClusterNetwork {
  linkFaults: LinkFaults = { loss: 0, duplication: 0, delay: 0 };
  readonly #nodes: readonly string[];
  readonly #options: Required<NetworkOptions>;
  readonly #random: Random;
  readonly #links: (Link | undefined)[] = [];

  constructor(nodes: readonly string[], options: NetworkOptions, random: Random) {
    const defaults = { latency: { low: 1, high: 10 }, loss: 0, duplication: 0, ordered: false };
    this.#nodes = nodes;
    this.#options = { ...defaults, ...options };
    this.#random = random;
  }

  /** The link between two nodes, given as indices into the list of nodes. */
  link(from: number, to: number): Link {
    return (this.#links[from * this.#nodes.length + to] ??= {
      random: this.#random.fork(`${this.#nodes[from]} to ${this.#nodes[to]}`),
      cut: false,
      lastArrival: 0,
    });
  }

  /** The arrival times of a message sent now: none if it is lost, two if it is duplicated. */
  arrivals(link: Link, now: number): number[] {
    const { loss, duplication, latency } = this.#options;
    const { linkFaults } = this;
    const { uint32 } = link.random;
    const roll = { loss: uint32() / 2 ** 32, duplication: uint32() / 2 ** 32 };
    const first = this.#delay(latency, uint32, linkFaults);
    const second = this.#delay(latency, uint32, linkFaults);
    if (roll.loss < loss + linkFaults.loss) return [];
    const arrival = this.#inOrder(link, now + first);
    if (roll.duplication >= duplication + linkFaults.duplication) return [arrival];
    return [arrival, this.#inOrder(link, now + second)];
  }

  #delay(latency: Latency, uint32: () => number, { delay }: LinkFaults): number {
    const roll = uint32() / 2 ** 32;
    const extra = uint32() / 2 ** 32;
    return drawLatency(latency, roll) + floor(extra * (delay + 1));
  }

  #inOrder(link: Link, arrival: number): number {
    if (!this.#options.ordered) return arrival;
    return (link.lastArrival = max(link.lastArrival, arrival));
  }
}
