import { expect, it } from 'vitest';
import { growth, retention, story, virtualClock, type Track } from 'lockstep/kit';
import { lookUpKeys, LOOKUPS, readers, type Lookup } from './lookups';
import { LruCache } from './lru-cache';

const expiring = ['expired keys', 'expired values', 'old values'] as const;
const throwing = [
  'keys that expired',
  'values that expired',
  'keys that were evicted',
  'values that were evicted',
] as const;
type Name = (typeof expiring | typeof throwing)[number] | Lookup;

const expire = (track: Track<Name>) => {
  // Every seventh tells as much as all of them.
  const make = (name: Name, i: number) => (i % 7 === 0 ? track(name, { i }) : { i });
  const { now, advance } = virtualClock(0);
  const cache = new LruCache<object, object>({ capacity: 10, ttlMs: 100, now });
  for (let i = 0; i < 1_000; i++) {
    cache.set(make('expired keys', i), make('expired values', i));
    if (i % 10 === 9) advance(100);
  }
  const key = {};
  for (let i = 0; i < 1_000; i++) cache.set(key, make('old values', i));
  return cache;
};

const failToReport = (track: Track<Name>) => {
  const { now, advance } = virtualClock(0);
  const failure = new Error('cannot write back');
  const onEvict = () => {
    throw failure;
  };
  const cache = new LruCache<object, object>({ capacity: 1, ttlMs: 100, now, onEvict });
  const attempt = (call: () => unknown) => {
    try {
      call();
    } catch {
      // What is thrown is for other tests to judge.
    }
  };
  for (let i = 0; i < 100; i++) {
    attempt(() => cache.set(track('keys that expired', {}), track('values that expired', {})));
    advance(100);
    attempt(() => cache.size);
  }
  for (let i = 0; i < 100; i++)
    attempt(() => cache.set(track('keys that were evicted', {}), track('values that were evicted', {})));
  return cache;
};

let measured: Promise<Record<Name, string>> | undefined;
/** What is left in memory is found out once, by whichever test comes first: a collection takes long. */
const expectCollected = async (names: readonly Name[]) => {
  const left = await (measured ??= retention((track: Track<Name>) => [
    expire(track),
    failToReport(track),
    lookUpKeys(track, 100),
  ]));
  for (const name of names) expect({ [name]: left[name] }).toEqual({ [name]: 'collected' });
};

it(
  'holds on to no keys and values that have expired, or were overwritten while their time ran',
  story('A note of every deadline is a leak, if it keeps the value until the last of them is over.', (s) => {
    s.say(
      '1,000 keys expire, 10 at a time; one key is set 1,000 times; then the engine frees what nobody holds',
    );
    return expectCollected(expiring);
  }),
);

it(
  'holds on to no keys and values for which onEvict has thrown',
  story('What is tidied up after the callback stays for ever if the callback throws.', (s) => {
    s.say('onEvict always throws; 100 keys expire, one at a time, and 100 are evicted');
    s.say('then the engine frees what nobody holds');
    return expectCollected(throwing);
  }),
);

it(
  'with ttlMs, keeps nothing of keys that were looked up and are not in the cache',
  story('A record of each miss or expired key grows with the traffic, whatever the capacity is.', (s) => {
    s.say(`get, peek, has and delete are each called with ${LOOKUPS} keys that have no entry`);
    s.say('each also finds as many keys alive that then leave the cache, and as many that have expired');
    s.say('then the garbage collector runs');
    const outcomes = ['missed', 'found', 'found expired'] as const;
    return expectCollected(
      readers.flatMap((method) => outcomes.map((how): Lookup => `keys ${how} by ${method}`)),
    );
  }),
);

/**
 * A full cache in which an entry expires with each one that is added: the key is the time at which it was set. It
 * comes last in this file, because what it leaves behind makes the tests after it slower.
 */
class Stream {
  time = 0;
  readonly cache: LruCache<number, number>;

  constructor(size: number) {
    this.cache = new LruCache({ capacity: size, ttlMs: size, now: () => this.time });
  }

  add() {
    this.time++;
    this.cache.set(this.time, 0);
  }
}

it(
  'with ttlMs, calls take as long in a large cache as in a small one',
  story(
    'Looking through all entries for the expired ones, on every call, gives back all that the last stage won.',
    (s) => {
      s.say('fill small caches with 100 entries each, and a large one with 40,000, one each millisecond');
      s.say('take each step in small and large, in turns, and compare what it costs');
      /** A key that was set when half of the entries had come, or soon after. */
      const middle = ({ time }: Stream, i: number, size: number) => time - size / 2 + (i % (size / 4));
      const costs = growth({
        build: (size) => new Stream(size),
        fill: (stream: Stream) => stream.add(),
        steps: {
          'set, while another entry expires': (stream) => stream.add(),
          'get, a hit': (stream, i, size) => stream.cache.get(middle(stream, i, size)),
          'get, a miss': ({ cache }, i) => cache.get(-i),
          'set, overwriting': (stream, i, size) => stream.cache.set(middle(stream, i, size), i),
          'set, evicting': ({ cache }, i) => cache.set(-i, i),
          delete: (stream, i, size) => stream.cache.delete(middle(stream, i, size)),
        },
      });
      for (const [step, cost] of Object.entries(costs)) expect({ [step]: cost }).toEqual({ [step]: 'flat' });
    },
  ),
);
