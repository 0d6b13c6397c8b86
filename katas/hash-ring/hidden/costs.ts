import { growth, type Story } from 'lockstep/kit';
import { keysOf } from './circle';
import { HashRing } from './hash-ring';

type Ask = (ring: HashRing, key: string) => unknown;

const keys = keysOf(5_000);

const ringOf = (nodes: number, vnodes: number, hash?: (text: string) => number): HashRing => {
  const ring = new HashRing(hash ? { vnodes, hash } : { vnodes });
  for (let i = 0; i < nodes; i++) ring.add(`node-${i}`);
  return ring;
};

const compare = (ask: Ask, sizes: readonly [number, number], build: (size: number) => HashRing): string =>
  growth({
    sizes,
    build,
    fill: () => undefined,
    steps: { ask: (ring: HashRing, i: number) => ask(ring, keys[i] as string) },
  }).ask;

/** `'flat'` if a lookup costs about the same with 25,600 virtual nodes as with 25; otherwise how it grows. */
export const costByPoints = (s: Story, hash: (text: string) => number): string => {
  s.say('build rings of 5 nodes, with 5 and with 5,120 virtual nodes each');
  s.say('compare the time per lookup in the small and the large rings');
  return compare(
    (ring, key) => ring.get(key),
    [25, 25_600],
    (points) => ringOf(5, points / 5, hash),
  );
};

/**
 * The same for any lookup, with 400 nodes and 5. Searching each node separately fails (50 times slower);
 * reading `nodes.length` does not (6 times).
 */
export const costByNodes = (s: Story, ask: Ask): string => {
  s.say('build rings of 5 and of 400 nodes, with 4 virtual nodes each');
  s.say('compare the time per lookup in the small and the large rings');
  return compare(ask, [5, 400], (nodes) => ringOf(nodes, 4));
};
