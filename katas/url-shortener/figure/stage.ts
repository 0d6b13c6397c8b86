import type { Json, Store } from '../solution/env.ts';
import type { Instance, Message } from './trace.ts';

/** A store call that has not been executed yet. */
interface Waiting {
  at: Instance;
  happen: () => void;
}

const turn = (): Promise<void> =>
  new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => (port1.close(), done());
    port2.postMessage(null);
  });

/** Formats a value for display. A link is shown as its URL, however the app stores it. */
const shown = (value: unknown): string => {
  if (value === undefined) return 'nothing';
  const json = JSON.stringify(value);
  const [, rest] = /https:\/\/example\.com([^"\\]*)/i.exec(json) ?? [];
  const text = rest === undefined ? json : `…${rest}`;
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
};

/**
 * What the app's instances share: a clock, and a store that records every call. The store can hold calls back
 * in order to interleave two instances.
 */
export class Stage {
  now = 1_800_000_000_000;
  messages: Message[] = [];
  isHolding = false;
  /** Whether a key belongs to an existing link, so that overwriting it is a fault. */
  isTaken: (key: string) => boolean = () => false;
  readonly #values = new Map<string, string>();
  /** The value of each key when each instance last accessed it. */
  readonly #seen = { a: new Map<string, string | undefined>(), b: new Map<string, string | undefined>() };
  #waiting: Waiting[] = [];

  say(message: Message): void {
    this.messages.push(message);
  }

  /** A store whose calls are recorded as coming from `at`. Without `at`, they are not recorded. */
  store(at?: Instance): Store {
    const call = <T>(name: string, key: string, run: () => T, value?: Json): Promise<T> =>
      this.#call(at, { op: name, key, value }, run);
    return {
      get: (key) => call('get', key, () => this.#get(key)),
      put: (key, value) => call('put', key, () => void this.#set(key, value), value),
      putIfAbsent: (key, value) =>
        call('putIfAbsent', key, () => !this.#values.has(key) && this.#set(key, value), value),
      compareAndSet: (key, expected, value) =>
        call('compareAndSet', key, () => this.#is(key, expected) && this.#set(key, value), value),
      increment: (key, by = 1) =>
        call('increment', key, () => {
          const sum = Number(this.#get(key) ?? 0) + by;
          return (this.#set(key, sum), sum);
        }),
      delete: (key) => call('delete', key, () => this.#values.delete(key)),
    };
  }

  /** Yields until there are as many pending store calls as `open` requests. */
  async rest(open: () => number): Promise<void> {
    for (let turns = 0; turns < 200; turns++) {
      for (let ticks = 0; ticks < 30; ticks++) await Promise.resolve();
      if (this.#waiting.length >= open()) return;
      await turn();
    }
  }

  /** Executes one pending call, preferring the instance that did not go last. */
  release(last: Instance | undefined): Instance | undefined {
    const next = this.#waiting.find(({ at }) => at !== last) ?? this.#waiting[0];
    if (!next) return undefined;
    this.#waiting = this.#waiting.filter((other) => other !== next);
    next.happen();
    return next.at;
  }

  #call<T>(
    at: Instance | undefined,
    { op, key, value }: { op: string; key: string; value: Json | undefined },
    run: () => T,
  ): Promise<T> {
    return new Promise((resolve) => {
      const happen = () => {
        const isHarm = op === 'put' && (this.isTaken(key) || this.#isNews(at, key));
        const result = run();
        if (at) this.#seen[at].set(key, this.#values.get(key));
        if (at)
          this.#tell(at, `${op} ${key}${value === undefined ? '' : `: ${shown(value)}`}`, result, isHarm);
        resolve(result);
      };
      if (this.isHolding && at) this.#waiting.push({ at, happen });
      else happen();
    });
  }

  #tell(at: Instance, text: string, result: unknown, isHarm: boolean): void {
    const fault = isHarm ? { fault: 'overwrites what was there' } : {};
    this.say({ from: at, to: 'store', text, ...fault });
    if (result !== undefined || text.startsWith('get'))
      this.say({ from: 'store', to: at, text: shown(result) });
  }

  /** Whether another instance has changed `key` since `at` last accessed it. */
  #isNews(at: Instance | undefined, key: string): boolean {
    return at !== undefined && this.#seen[at].has(key) && this.#seen[at].get(key) !== this.#values.get(key);
  }

  #get(key: string): Json | undefined {
    const json = this.#values.get(key);
    return json === undefined ? undefined : (JSON.parse(json) as Json);
  }

  #is(key: string, expected: Json): boolean {
    return this.#values.get(key) === JSON.stringify(expected);
  }

  #set(key: string, value: Json): true {
    this.#values.set(key, JSON.stringify(value));
    return true;
  }
}
