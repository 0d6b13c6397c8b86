import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { ringOn, scatter } from './circle';
import { costByNodes, costByPoints } from './costs';
import { HashRing } from './hash-ring';

it(
  'hashes the key and nothing else to find a node, and the key only once',
  story(
    'The points are known. To hash 1,280 names again for every look-up makes it a thousand times dearer.',
    (s) => {
      const { ring, texts } = ringOn(s, {}, { vnodes: 8 });
      for (const node of 'abc') ring.add(node);
      ring.get('k1');
      const before = texts().length;
      ring.get('k150');
      ring.get('k250');
      expect(texts().slice(before)).toEqual(['k150', 'k250']);
    },
  ),
);

it(
  'finds a node among 25,600 points about as fast as among 25, also if they all lie close together',
  story(
    'By halves, 15 steps lead to the right point; from the first on, it takes 12,800. To divide the circle into a few parts and look through one of them is as slow if all points are there.',
    (s) => {
      const crowded = (text: string) => scatter(text) >>> 6;
      s.say('all points and keys lie in the first 64th of the circle');
      expect({ get: costByPoints(s, crowded) }).toEqual({ get: 'flat' });
    },
  ),
);

it(
  'finds a node among 400 nodes about as fast as among 5',
  story('A list of points for each node, searched by halves, is still a search through all nodes.', (s) =>
    expect({ get: costByNodes(s, (ring, key) => ring.get(key)) }).toEqual({ get: 'flat' }),
  ),
);

it(
  'bears a node of 150,000 points',
  story(
    'A function takes no more than some ten thousand arguments: `push(...points)` breaks on the largest machine.',
    (s) => {
      const hash = (text: string) => Number(text.slice(2)); // `a#7` lies at 7: they need no sorting
      const ring = s.create('ring', HashRing, { vnodes: 150_000, hash });
      ring.add('a');
      expect(ring.get('k1')).toBe('a');
      ring.remove('a');
      expect(ring.get('k1')).toBe(undefined);
    },
  ),
);
