import { expect, it } from 'vitest';
import { growth, story } from 'lockstep/kit';
import { LruCache } from './lru-cache';

type Cache = LruCache<string, number>;

/** Texts of one length: to compare two of them takes time, as it would in a real cache. */
const texts = (count: number, first: string) =>
  Array.from({ length: count }, (_, i) => `${first}${1_000_000 + i}`);
const names = texts(45_000, 'key ');
const missing = texts(5_000, 'no key ');

/** A key far from both ends of the order, wherever a search begins: the keys were set in turn. */
const at = (part: number, i: number, size: number) => names[(Math.floor(size * part) + i) % size] as string;
const name = (i: number) => names[i] as string;

/** The large cache, as the last measurement left it. */
let large: Cache | undefined;

const measure = () =>
  growth({
    build: (capacity) => (large = new LruCache<string, number>({ capacity })),
    fill: (cache: Cache, i) => cache.set(name(i), i),
    steps: {
      'get, a hit': (cache, i, size) => cache.get(at(0.25, i, size)),
      'get, a miss': (cache, i) => cache.get(missing[i] as string),
      peek: (cache, i, size) => [cache.peek(at(0.5, i, size)), cache.peek(missing[i] as string)],
      has: (cache, i, size) => [cache.has(at(0.5, i, size)), cache.has(missing[i] as string)],
      size: (cache) => cache.size,
      'set, overwriting': (cache, i, size) => cache.set(at(0.5, i, size), -i),
      'delete and set again': (cache, i, size) => [
        cache.delete(at(0.75, i, size)),
        cache.set(at(0.75, i, size), i),
      ],
      'set, evicting': (cache, i, size) => cache.set(name(size + i), i),
    },
  });

let measured: ReturnType<typeof measure> | undefined;
/** What each step costs: measured once, by whichever test comes first. */
const costs = () => (measured ??= measure());

const stayFlat = (why: string, ...steps: (keyof ReturnType<typeof measure>)[]) =>
  story(why, (s) => {
    s.say('fill small caches with 100 entries each, and a large one with 40,000');
    s.say('take each step in small and large, in turns, and compare what it costs');
    for (const step of steps) expect({ [step]: costs()[step] }).toEqual({ [step]: 'flat' });
  });

it(
  'a hit takes as long in a large cache as in a small one',
  stayFlat(
    'To promote an entry, it must be moved in the order. Searching for its place makes every hit dearer as the cache grows.',
    'get, a hit',
  ),
);

it(
  'a miss takes as long in a large cache as in a small one',
  stayFlat(
    'A miss pays for the database already. It must not pay for a search through the cache too.',
    'get, a miss',
  ),
);

it(
  'peek, has and size take as long in a large cache as in a small one',
  stayFlat('What only looks must cost least of all.', 'peek', 'has', 'size'),
);

it(
  'an overwrite takes as long in a large cache as in a small one',
  stayFlat(
    'Counters and sessions are overwritten all the time, wherever they stand in the order.',
    'set, overwriting',
  ),
);

it(
  'an eviction takes as long in a large cache as in a small one',
  stayFlat(
    'A full cache evicts on every insertion. Looking through all entries for the oldest is slowest when it matters most.',
    'set, evicting',
  ),
);

it(
  'a delete takes as long in a large cache as in a small one',
  stayFlat(
    'Invalidation comes in bursts. A delete that searches turns a burst into a standstill.',
    'delete and set again',
  ),
);

it(
  'keys takes as long after 20,000 uses and evictions as after 500, if the entries are as many',
  story(
    'What is gone must be gone. A note left behind by every use fills the memory, however small the cache.',
    (s) => {
      s.say(
        'fill two caches of 10 entries; use and evict entries 500 times in one and 20,000 times in the other',
      );
      s.say('compare, in turns, what keys() costs in each');
      const { keys } = growth({
        sizes: [500, 20_000],
        smallOnes: 4,
        build: () => new LruCache<number, number>({ capacity: 10 }),
        fill: (cache: LruCache<number, number>, i) =>
          i % 2 === 0 ? cache.set(i, i) : cache.get(i - 1 - (i % 7)),
        steps: { keys: (cache) => cache.keys() },
      });
      expect({ keys }).toEqual({ keys: 'flat' });
    },
  ),
);

it(
  'keeps the exact order of 40,000 entries',
  story(
    'Being fast is no use if the wrong entry goes. Some shortcuts are right only while the cache is small, or new.',
    (s) => {
      s.say('first of all, no step may get dearer with the size: this would take minutes');
      expect([...new Set(Object.values(costs()))]).toEqual(['flat']);
      const cache = large as Cache;
      large = undefined; // Each collection from here on would have to go through it.
      s.say(
        'in the cache of 40,000, get every key, the most recent first: now they stand the other way round',
      );
      const before = [...cache.keys()];
      for (const key of before) cache.get(key);
      s.say('set five new keys: the five that were used first have to go');
      for (const key of 'abcde') cache.set(key, 0);
      const expected = [...before, ...'abcde'].reverse().slice(0, 40_000);
      const keys = [...cache.keys()];
      expect(keys.length).toBe(40_000);
      const wrong = keys.findIndex((key, place) => key !== expected[place]);
      const around = (list: string[]) => ({ [`keys from place ${wrong} on`]: list.slice(wrong, wrong + 3) });
      if (wrong >= 0) expect(around(keys)).toEqual(around(expected));
    },
  ),
);
