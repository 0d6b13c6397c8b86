import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { ringWith } from './circle';

it(
  'lists nodes in clockwise order whatever their names, also constructor, __proto__, digits, upper and lower case',
  story(
    'A plain object is no set of names: it has `constructor` from the start, and sorts keys that are digits.',
    (s) => {
      for (const nodes of [
        ['constructor', '__proto__', 'toString'],
        ['10', '9', '09'],
        ['ab', 'a', 'A'],
        ['zo\u00eb', 'zoe\u0308', 'zo\u00eb '],
      ]) {
        const points = nodes.flatMap((node) => [`${node}#0`, `${node}#1`]);
        const { ring } = ringWith(s, Object.fromEntries(points.map((point, i) => [point, 100 + i])), {
          vnodes: 2,
        });
        for (const node of nodes) ring.add(node);
        expect([...ring.getN('k50', 3)]).toEqual(nodes);
      }
    },
  ),
);
