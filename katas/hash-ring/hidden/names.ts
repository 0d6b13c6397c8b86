import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import {
  differ,
  keysOf,
  owners,
  quietRing,
  ringOn,
  ringWith,
  similarNodes,
  similarTexts,
  single,
  sorted,
} from './circle';
import { hash32 } from './hash';

it(
  'asks hash where `name#0` lies to find the point of a node',
  story('Every client must put every node in the same place, so all must hash the very same text.', (s) => {
    const { ring, texts } = ringOn(s, {});
    ring.add('shop-7');
    ring.get('k150');
    expect(sorted(new Set(texts()))).toEqual(['k150', 'shop-7#0']);
  }),
);

it(
  'takes the empty text for a name and for a key like any other',
  story('`if (owner)` does not see a node whose name is empty.', (s) => {
    const { ring } = ringOn(s, { '#0': 200, 'b#0': 300, '': 250 });
    ring.add('');
    expect(ring.get('k201')).toBe('');
    ring.add('b');
    expect(ring.get('k150')).toBe('');
    expect(ring.get('')).toBe('b');
    expect(sorted(ring.nodes)).toEqual(['', 'b']);
  }),
);

it(
  "takes '__proto__', 'constructor' and 'toString' for names like any other",
  story('Names come from outside. In a plain object some of them mean something else.', (s) => {
    const names = ['__proto__', 'constructor', 'toString'];
    const { ring } = ringOn(s, {
      ['__proto__#0']: 100,
      'constructor#0': 200,
      'toString#0': 300,
      toString: 150,
    });
    expect(ring.get('toString')).toBe(undefined);
    for (const name of names) ring.add(name);
    expect(sorted(ring.nodes)).toEqual(names);
    expect(owners(ring, ['k50', 'toString', 'k250'])).toEqual(names);
  }),
);

it(
  'takes keys and names as they are: case, blanks and accents count',
  story('A ring does not know what a text means. Two texts that differ are two keys, or two nodes.', (s) => {
    const keys = ['key', 'KEY', ' key', 'ke\u0301y', 'k\u00e9y', 'key#0'];
    const places = Object.fromEntries(keys.map((key, i) => [key, 100 * i + 50]));
    const { ring, texts } = ringOn(s, { ...places, ...single({ a: 100, A: 300, 'a ': 500 }) });
    for (const node of ['a', 'A', 'a ']) ring.add(node);
    expect(owners(ring, keys)).toEqual(['a', 'A', 'A', 'a ', 'a ', 'a']);
    expect(texts()).toEqual(expect.arrayContaining(keys));
  }),
);

it(
  'uses hash32 as it is if it is given no hash, for names and keys with accents too',
  story(
    'Two ways to write é look alike and lie in different places. Every client must see them alike.',
    (s) => {
      const names = keysOf(20, 'caf\u00e9 ').concat(keysOf(20, 'cafe\u0301 '));
      const { ring, changed } = quietRing(s, 'ring', { vnodes: 1 });
      const told = quietRing(s, 'told', { vnodes: 1, hash: hash32 });
      for (const name of names) {
        changed('add', name);
        told.changed('add', name);
      }
      s.say('both are asked for the owners of 40 keys with an accent');
      expect(owners(ring, names)).toEqual(owners(told.ring, names));
    },
  ),
);

it(
  'uses hash32 if it is given no hash, and the same in every ring',
  story('Two clients with nothing but the same names must agree on every key.', (s) => {
    const names = keysOf(8, 'node-');
    const ours = quietRing(s, 'ours', { vnodes: 1 });
    for (const name of names) ours.changed('add', name);
    const theirs = quietRing(s, 'theirs', { vnodes: 1, hash: undefined } as object);
    for (const name of names.toReversed()) theirs.changed('add', name);
    const keys = keysOf(200);
    s.say('both are asked for 200 keys');
    const answers = owners(ours.ring, keys);
    expect(differ(answers, owners(theirs.ring, keys)) ? 'they differ' : 'they agree').toBe('they agree');
  }),
);

it(
  'hashes a name as it is, also one with $&, %s or # in it',
  story(
    'A name is text, not a pattern. `replace` and regular expressions give some signs a meaning.',
    (s) => {
      for (const name of ['$&', '$$', '%s', 'a#0', '(.*']) {
        const { ring, texts } = ringOn(s, {});
        ring.add(name);
        expect(ring.get('k150')).toBe(name);
        expect(sorted(new Set(texts()))).toEqual(sorted([`${name}#0`, 'k150']));
      }
    },
  ),
);

it(
  'leaves node10 and node1#0 alone when node1 is added, once or twice',
  story('Whoever drops the old points of a node first must tell them by its whole name.', (s) => {
    const { ring } = ringOn(s, single({ node1: 100, node10: 200, 'node1#0': 300 }));
    for (const node of ['node10', 'node1#0', 'node1', 'node1']) ring.add(node);
    expect(owners(ring, ['k50', 'k150', 'k250'])).toEqual(['node1', 'node10', 'node1#0']);
  }),
);

it(
  'keeps apart nodes whose names differ only in case, spaces, leading zeros or Unicode form',
  story('If two names are merged, the node that joins replaces another.', (s) => {
    const { ring } = ringWith(s, similarNodes);
    for (const node of similarTexts) ring.add(node);
    const keys = similarTexts.map((_, i) => `k${100 * i + 50}`);
    expect(owners(ring, keys)).toEqual(similarTexts);
  }),
);
