import { print } from './print.ts';
import { random, type Random } from './random.ts';
import { drawLatency, type Latency } from './sim/engine/network.ts';
import { copyPlain, samePlain, type PlainData } from './sim/plain.ts';
import type { VirtualTime } from './virtual-time.ts';

/** What a program sees of a store that others share. A call that rejects may have happened all the same. */
export interface Store {
  /** A copy of what is stored under `key`, undefined if nothing is, and the time by the store's own clock, in ms. */
  get: (key: string) => Promise<{ value: PlainData | undefined; now: number }>;
  /**
   * Stores a copy of `value` if what is there is still the same as `expected` (undefined: nothing), and says whether it
   * did. The key is gone `ttlMs` later; without `ttlMs` it stays.
   */
  compareAndSet: (
    key: string,
    expected: PlainData | undefined,
    value: PlainData,
    ttlMs?: number,
  ) => Promise<boolean>;
}

/** What goes wrong from `at` on, in ms of virtual time, for `for` ms or for good: for one client, or for all. */
export type StoreFault = { readonly at: number; readonly for?: number; readonly client?: string } & (
  | {
      /** No call that arrives is done, and no answer gets through: calls reject. */
      readonly kind: 'outage';
    }
  | {
      /** Answers come `by` ms late. */
      readonly kind: 'slow';
      readonly by: number;
    }
  | {
      /** With this probability a call is lost on its way, and as often its answer. */
      readonly kind: 'loss';
      readonly rate: number;
    }
);

export interface StoreOptions {
  /** How long a call takes to arrive, and its answer to come back: from 1 to 10 ms each, if not said. */
  readonly latency?: Latency;
  readonly faults?: readonly StoreFault[];
  /** Decides over latencies and losses (1 if not said). */
  readonly seed?: number;
  /** The store's own clock, in ms (that of virtual time, if not said). */
  readonly now?: () => number;
  /** Is told each call when it has happened or is lost: `s.say` of a story, for example. */
  readonly tell?: (line: string) => void;
}

/** A store, and what a test sees of it. */
export interface SharedStore {
  /** The store as the client of that name reaches it. */
  client: (name: string) => Store;
  /** All that is stored now. */
  contents: () => Record<string, PlainData>;
  /** How many calls have been made so far, lost ones included. */
  calls: () => number;
}

interface Entry {
  value: PlainData;
  expiresAt: number;
}

/** The values themselves: every method is one moment. */
class Entries {
  readonly #entries = new Map<string, Entry>();
  readonly #now: () => number;
  constructor(now: () => number) {
    this.#now = now;
  }

  get(key: string): PlainData | undefined {
    const entry = this.#entries.get(key);
    if (entry && this.#now() >= entry.expiresAt) this.#entries.delete(key);
    return this.#entries.get(key)?.value;
  }

  compareAndSet(key: string, expected: PlainData | undefined, value: PlainData, ttlMs: number): boolean {
    if (!samePlain(expected, this.get(key))) return false;
    this.#entries.set(key, { value, expiresAt: this.#now() + ttlMs });
    return true;
  }

  all(): Record<string, PlainData> {
    const live = [...this.#entries.keys()].map((key) => [key, this.get(key)] as const);
    return Object.fromEntries(live.filter((entry): entry is [string, PlainData] => entry[1] !== undefined));
  }
}

const copyOf = (value: PlainData | undefined): PlainData | undefined =>
  value === undefined ? undefined : copyPlain(value, 'a store');

const requireTtl = (ttlMs: number): void => {
  if (!(ttlMs > 0)) throw new RangeError(`a key lives for more than 0 ms, not for ${print(ttlMs)}`);
};

/** What meets one client's calls: it draws the same numbers for each, so that a fault changes nobody else's luck. */
class ClientLink {
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #latency: Latency;
  readonly #faults: readonly StoreFault[];
  constructor(time: VirtualTime, client: string, options: StoreOptions) {
    this.#time = time;
    this.#random = random(options.seed ?? 1).fork(client);
    this.#latency = options.latency ?? { low: 1, high: 10 };
    this.#faults = (options.faults ?? []).filter((fault) => (fault.client ?? client) === client);
  }

  /** Carries something one way, and says whether it arrived. */
  async transmit(isResponse: boolean): Promise<boolean> {
    const { float } = this.#random;
    const [delay, roll] = [drawLatency(this.#latency, float()), float()];
    const slow = isResponse ? this.#sum((fault) => (fault.kind === 'slow' ? fault.by : 0)) : 0;
    await this.#time.wait(delay + slow);
    const loss = this.#sum((fault) => (fault.kind === 'loss' ? fault.rate : Number(fault.kind === 'outage')));
    return roll >= loss;
  }

  #sum(of: (fault: StoreFault) => number): number {
    const now = this.#time.now();
    const isActive = (fault: StoreFault) => fault.at <= now && now < fault.at + (fault.for ?? Infinity);
    return this.#faults.reduce((sum, fault) => sum + (isActive(fault) ? of(fault) : 0), 0);
  }
}

/**
 * A store that several clients share over a network: calls take time, overlap, and fail as `faults` say. Each is done at
 * one moment between its beginning and its end. The same options and calls give the same answers.
 */
export const sharedStore = (time: VirtualTime, options: StoreOptions = {}): SharedStore => {
  const now = options.now ?? time.now;
  const entries = new Entries(now);
  let calls = 0;
  const client = (name: string): Store => {
    const link = new ClientLink(time, name, options);
    const call = async <T>(text: string, run: () => T): Promise<T> => {
      calls++;
      const log = (what: string) => options.tell?.(`${time.now()} ms: ${name}: ${text}${what}`);
      const hasArrived = await link.transmit(false);
      const response = hasArrived ? run() : undefined;
      log(hasArrived ? ` → ${print(response)}` : ' is lost');
      const hasResponse = await link.transmit(true);
      if (hasArrived && hasResponse) return response as T;
      if (hasArrived) log(' is done, its answer is lost');
      throw new Error('the store does not answer');
    };
    return {
      get: (key) => call(`get(${print(key)})`, () => ({ value: copyOf(entries.get(key)), now: now() })),
      compareAndSet: async (key, expected, value, ttlMs = Infinity) => {
        requireTtl(ttlMs);
        const [before, after] = [copyOf(expected), copyPlain(value, 'a store')];
        return call(`compareAndSet(${[key, before, after].map(print).join(', ')})`, () =>
          entries.compareAndSet(key, before, after, ttlMs),
        );
      },
    };
  };
  return { client, contents: () => entries.all(), calls: () => calls };
};
