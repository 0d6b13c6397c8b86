import { expect, it } from 'vitest';
import { retention, story, type Track } from 'lockstep/kit';
import { lookUpKeys, LOOKUPS, readers, type Lookup } from './lookups';
import { LruCache } from './lru-cache';

type Way = 'evicted by others' | 'deleted' | 'cleared' | 'overwritten';
type Left = Awaited<ReturnType<typeof retention<`${'keys' | 'values'} ${Way}` | Lookup>>>;

/** The caches that the engine has cleaned up around. */
const caches: LruCache<object, object>[] = [];

const throwAway = (track: Track<keyof Left>) => {
  const create = () => new LruCache<object, object>({ capacity: 10 });
  const [evicting, deleting, clearing, overwriting] = [create(), create(), create(), create()];
  const ten = Array.from({ length: 10 }, (_, i) => ({ i }));
  for (let i = 0; i < 200; i++) {
    evicting.set(track('keys evicted by others', { i }), track('values evicted by others', { i }));
    const key = track('keys deleted', { i });
    deleting.set(key, track('values deleted', { i }));
    deleting.delete(key);
    clearing.set(track('keys cleared', { i }), track('values cleared', { i }));
    if (i % 7 === 6) clearing.clear();
    overwriting.set(ten[i % 10] as object, track('values overwritten', { i }));
  }
  caches.push(evicting, overwriting);
  return [evicting, deleting, clearing, overwriting, lookUpKeys(track)];
};

let measuredLeft: Promise<Left> | undefined;
/** What is left in memory: found out once, by whichever test comes first. */
const left = () => (measuredLeft ??= retention(throwAway) as Promise<Left>);

for (const way of ['evicted by others', 'deleted', 'cleared'] as const) {
  it(
    `holds on to no keys and values that were ${way}`,
    story(
      'The capacity is a promise about memory. What is out of the cache and still held by it somewhere is a leak.',
      async (s) => {
        s.say(`200 keys and values go through a cache of 10 and are ${way}`);
        s.say('then the engine frees what nobody holds');
        const { [`keys ${way}` as const]: keys, [`values ${way}` as const]: values } = await left();
        expect({ keys, values }).toEqual({ keys: 'collected', values: 'collected' });
      },
    ),
  );
}

it(
  'holds on to no values that were overwritten, and to those that it has',
  story(
    'A counter is overwritten a million times a day. The cache has room for its last value only.',
    async (s) => {
      s.say('set 10 keys 20 times each, always to a new value; then the engine frees what nobody holds');
      const { 'values overwritten': old } = await left();
      expect({ 'old values': old }).toEqual({ 'old values': 'collected' });
      s.say('look at the values that are in the cache');
      const values = caches.flatMap((cache) => cache.keys().map((key) => cache.peek(key)));
      expect(values.filter((value) => value === undefined)).toEqual([]);
      expect(values).toHaveLength(10 * caches.length);
    },
  ),
);

it(
  'keeps nothing of keys that were looked up and are not in the cache',
  story(
    'Clients choose the keys. With a counter for each key ever asked for, a crawler can fill the memory.',
    async (s) => {
      s.say(`get, peek, has and delete are each called with ${LOOKUPS} keys that have no entry`);
      s.say(`each also finds ${LOOKUPS} keys that then leave the cache; then the garbage collector runs`);
      const states = await left();
      for (const method of readers)
        for (const name of [`keys missed by ${method}`, `keys found by ${method}`] as const)
          expect({ [name]: states[name] }).toEqual({ [name]: 'collected' });
    },
  ),
);
