import { expect, it } from 'vitest';
import { growth, story } from 'lockstep/kit';
import { keysOf } from './circle';
import { HashRing } from './hash-ring';

const asked = keysOf(15_000);

const ringOf = (nodes: number, vnodes: number): HashRing => {
  const ring = new HashRing({ vnodes });
  for (let i = 0; i < nodes; i++) ring.add(`node-${i}`);
  return ring;
};

it(
  'places a key as fast when many are placed as when few are',
  { tags: ['edge'] },
  story('Recounting a node’s load for every key makes each placement slower than the last.', (s) => {
    s.say('place 25 keys in each of some rings, and 10,000 in another');
    s.say('place and locate more keys in the small and the large rings, and compare the times');
    const costs = growth({
      sizes: [25, 10_000],
      // With more virtual nodes, a walk around the whole ring would cost enough to hide the recount.
      build: () => ringOf(5, 1),
      fill: (ring, i) => ring.place(asked[i] as string),
      steps: {
        'place, a new key': (ring, i, size) => ring.place(asked[size + i] as string),
        'place, a placed key': (ring, i) => ring.place(asked[i] as string),
        locate: (ring, i) => ring.locate(asked[i] as string),
      },
    });
    expect(costs).toEqual({ 'place, a new key': 'flat', 'place, a placed key': 'flat', locate: 'flat' });
  }),
);

it(
  'releases a key and removes a node as fast after 5,000 times as after 25',
  { tags: ['edge'] },
  story('Sessions and servers come and go constantly. They must leave no state behind.', (s) => {
    s.say(
      'place and release 25 keys in each of some rings, and 5,000 in another; as many nodes join and leave',
    );
    s.say('do it again in the small and the large rings, and compare the times');
    const visit = (ring: HashRing, i: number) => {
      ring.place(asked[i] as string);
      ring.release(asked[i] as string);
    };
    const join = (ring: HashRing, i: number) => {
      ring.add(`guest-${i}`);
      ring.remove(`guest-${i}`);
    };
    const costs = growth({
      sizes: [25, 5_000],
      build: () => ringOf(1, 1),
      fill: (ring, i) => [visit(ring, i), join(ring, i)],
      steps: {
        'a key comes and goes': (ring, i, size) => visit(ring, size + i),
        'a node comes and goes': (ring, i, size) => join(ring, size + i),
      },
    });
    expect(costs).toEqual({ 'a key comes and goes': 'flat', 'a node comes and goes': 'flat' });
  }),
);
