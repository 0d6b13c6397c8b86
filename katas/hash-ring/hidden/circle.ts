import { expect } from 'vitest';
import { print, type Story } from 'lockstep/kit';
import { HashRing, type HashRingOptions } from './hash-ring';

/** A circle of 2^32 places. */
export const CIRCLE = 2 ** 32;

/** Where the text lies that a table names, and `k150` at 150; every other text lies somewhere, always the same. */
export const hashBy =
  (places: Readonly<Record<string, number>>) =>
  (text: string): number => {
    if (Object.hasOwn(places, text)) return places[text] as number;
    if (/^k\d+$/.test(text)) return Number(text.slice(1));
    return scatter(text);
  };

/** A hash that costs next to nothing: beside it, what a search costs stands out. */
export function scatter(text: string): number {
  let hash = 5381;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash, 33) ^ text.charCodeAt(i);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 12)) >>> 0;
}

/** A ring whose points lie where the test wants them, and the texts that it has hashed. Every question is told. */
export const ringOn = (
  s: Story,
  places: Readonly<Record<string, number>>,
  options: HashRingOptions = { vnodes: 1 },
) => {
  const [hash, calls] = s.spy('hash', hashBy(places));
  const ring = s.create('ring', HashRing, { ...options, hash });
  return { ring, texts: () => calls.map(([text]) => text) };
};

/** The same with its points told at the beginning, and no question to hash: for tests that ask for many keys. */
export const ringWith = (
  s: Story,
  places: Readonly<Record<string, number>>,
  options: HashRingOptions = { vnodes: 1 },
) => {
  const points = Object.entries(places).map(([text, at]) => `${text} at ${at}`);
  s.say(`the circle has ${points.join(', ')}`);
  return { ring: s.create('ring', HashRing, { ...options, hash: hashBy(places) }) };
};

/** `name#0` of each node, at its place: for rings with one point a node. */
export const single = (nodes: Readonly<Record<string, number>>): Record<string, number> =>
  Object.fromEntries(Object.entries(nodes).map(([node, at]) => [`${node}#0`, at]));

type Change = 'add' | 'remove';

/**
 * A ring whose changes are told, and whose answers are not: for tests that ask for hundreds of keys. `changed`
 * makes a change.
 */
export const quietRing = (s: Story, name: string, options?: HashRingOptions) => {
  const ring = new HashRing(options);
  const watched = s.watch(name, ring, `const ${name} = new HashRing(${options ? print(options) : ''})`);
  const changed = (change: Change, ...args: [node: string, weight?: number]) => {
    if (change === 'add') watched.add(...args);
    else watched.remove(args[0]);
  };
  return { ring, changed };
};

/** What each key is answered, asked one after the other. */
export const owners = (ring: HashRing, keys: readonly string[]): (string | undefined)[] =>
  keys.map((key) => ring.get(key));

/** Asserts whose `k50`, `k150` and so on are, a letter each. It ends at the first that is wrong, so that the story does. */
export const expectOwners = (ring: HashRing, letters: string) => {
  for (const [i, owner] of [...letters].entries()) {
    const key = `k${100 * i + 50}`;
    expect({ [key]: ring.get(key) }).toEqual({ [key]: owner });
  }
};

/** Different strings that become equal when they are lower-cased, trimmed, parsed as numbers or normalized. */
export const similarTexts = ['zo\u00eb', 'Zo\u00eb', 'zo\u00eb ', 'zoe\u0308', '7', '07'];

/** Points for nodes with those names, at 100, 200 and so on. */
export const similarNodes = single(Object.fromEntries(similarTexts.map((node, i) => [node, 100 * (i + 1)])));

export const sorted = (texts: Iterable<string>): string[] => [...texts].sort();

export const keysOf = (count: number, prefix = 'key '): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`);

/** Asserts only where the two differ: to compare is a hundred times quicker than to assert. */
export const differ = (received: unknown, expected: unknown): boolean =>
  JSON.stringify(received) !== JSON.stringify(expected);
