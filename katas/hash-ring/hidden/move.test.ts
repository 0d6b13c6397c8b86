import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { keysOf, owners, quietRing, ringOn, single, sorted } from './circle';
import { agreesWithSlowRing } from './random-rings';

const abc = single({ a: 100, b: 200, c: 300 });
const around = ['k50', 'k150', 'k250', 'k350'];

it(
  'hands the keys of a node that leaves to the next one clockwise, and leaves all others where they are',
  story(
    'This is what the circle is for: a machine fails, and only its own keys look for a new home.',
    (s) => {
      const { ring } = ringOn(s, abc);
      for (const node of 'abc') ring.add(node);
      ring.remove('b');
      expect(owners(ring, around)).toEqual(['a', 'c', 'c', 'a']);
      expect(sorted(ring.nodes)).toEqual(['a', 'c']);
    },
  ),
);

it(
  'sees that a node has left after it has answered',
  story('An answer that is remembered leads to a machine that is switched off.', (s) => {
    const { ring } = ringOn(s, abc);
    for (const node of 'abc') ring.add(node);
    expect(owners(ring, around)).toEqual(['a', 'b', 'c', 'a']);
    ring.remove('a');
    expect(owners(ring, around)).toEqual(['b', 'b', 'c', 'b']);
    ring.remove('b');
    expect(owners(ring, around)).toEqual(['c', 'c', 'c', 'c']);
  }),
);

it(
  'hands the keys of the last point to the first, and those of the first to the second',
  story('The ends of the list are next to each other on the circle.', (s) => {
    const { ring } = ringOn(s, abc);
    for (const node of 'abc') ring.add(node);
    ring.remove('c');
    expect(owners(ring, around)).toEqual(['a', 'b', 'a', 'a']);
    ring.remove('a');
    expect(owners(ring, around)).toEqual(['b', 'b', 'b', 'b']);
    expect([...ring.nodes]).toEqual(['b']);
  }),
);

it(
  'gives a node that joins the keys between the point before it and its own, and no others',
  story('A machine that joins takes over one stretch. Nobody else notices.', (s) => {
    const { ring } = ringOn(s, { ...abc, 'd#0': 250 });
    for (const node of 'abc') ring.add(node);
    const keys = ['k50', 'k200', 'k201', 'k250', 'k251', 'k350'];
    expect(owners(ring, keys)).toEqual(['a', 'b', 'c', 'c', 'c', 'a']);
    ring.add('d');
    expect(owners(ring, keys)).toEqual(['a', 'b', 'd', 'd', 'c', 'a']);
  }),
);

it(
  'is as before when a node has joined and left again',
  story('A machine that was there for a minute must leave nothing behind.', (s) => {
    const { ring } = ringOn(s, { ...abc, 'd#0': 250 });
    for (const node of 'abc') ring.add(node);
    ring.add('d');
    ring.remove('d');
    expect(owners(ring, ['k201', 'k250', ...around])).toEqual(['c', 'c', 'a', 'b', 'c', 'a']);
    expect(sorted(ring.nodes)).toEqual(['a', 'b', 'c']);
  }),
);

it(
  'is as before when a node has left and joined again',
  story('A restart is a leave and a join. The machine finds its old keys on its disk.', (s) => {
    const { ring } = ringOn(s, abc);
    for (const node of 'abc') ring.add(node);
    ring.remove('b');
    ring.add('b');
    expect(owners(ring, around)).toEqual(['a', 'b', 'c', 'a']);
    expect(sorted(ring.nodes)).toEqual(['a', 'b', 'c']);
    ring.remove('c');
    ring.add('c');
    expect(owners(ring, around)).toEqual(['a', 'b', 'c', 'a']);
    ring.remove('b');
    expect(owners(ring, around)).toEqual(['a', 'c', 'c', 'a']);
  }),
);

it(
  'is empty when the last node has left, and works on as if new',
  story('All machines are replaced at night, the last one before the first new one comes.', (s) => {
    const { ring } = ringOn(s, abc);
    ring.add('a');
    ring.remove('a');
    expect(ring.get('k50')).toBe(undefined);
    expect([...ring.nodes]).toEqual([]);
    ring.add('b');
    expect(ring.get('k50')).toBe('b');
    expect([...ring.nodes]).toEqual(['b']);
  }),
);

it(
  'does nothing when a node is removed that is not there',
  story('`indexOf` says -1, and `splice` takes that for the last one.', (s) => {
    const { ring } = ringOn(s, abc);
    ring.remove('x');
    expect(ring.get('k50')).toBe(undefined);
    for (const node of 'abc') ring.add(node);
    ring.remove('x');
    ring.remove('');
    expect(owners(ring, around)).toEqual(['a', 'b', 'c', 'a']);
    ring.remove('b');
    ring.remove('b');
    expect(owners(ring, around)).toEqual(['a', 'c', 'c', 'a']);
    expect(sorted(ring.nodes)).toEqual(['a', 'c']);
  }),
);

it(
  'takes a node out with one remove, however often it was added',
  story('Announcements are repeated, and the farewell comes once.', (s) => {
    const { ring } = ringOn(s, abc);
    for (const node of 'abbbc') ring.add(node);
    ring.remove('b');
    expect(owners(ring, around)).toEqual(['a', 'c', 'c', 'a']);
    expect(sorted(ring.nodes)).toEqual(['a', 'c']);
  }),
);

it(
  'takes out the very name that it is told, and none that looks like it: case and blanks count',
  story(
    'Names come from files. Tidied up on the way in but not on the way out, a machine never leaves.',
    (s) => {
      const { ring } = ringOn(s, single({ 'a ': 100, a: 200, A: 300 }));
      for (const node of ['a ', 'a', 'A']) ring.add(node);
      ring.remove('A ');
      expect(owners(ring, ['k50', 'k150', 'k250'])).toEqual(['a ', 'a', 'A']);
      ring.remove('a ');
      expect(owners(ring, ['k50', 'k150', 'k250'])).toEqual(['a', 'a', 'A']);
      ring.remove('a');
      expect(owners(ring, ['k50', 'k150', 'k250'])).toEqual(['A', 'A', 'A']);
    },
  ),
);

it(
  'leaves a node alone when its name in another Unicode form is removed',
  story('Two names that look the same are two nodes. Only one of them has left.', (s) => {
    const [composed, decomposed] = ['zo\u00eb', 'zoe\u0308'];
    for (const [gone, left] of [
      [composed, decomposed],
      [decomposed, composed],
    ] as const) {
      const { ring } = ringOn(s, single({ [gone]: 100, [left]: 200, other: 300 }));
      for (const node of [gone, left, 'other']) ring.add(node);
      ring.remove(gone);
      expect(owners(ring, ['k50', 'k150'])).toEqual([left, left]);
    }
  }),
);

it(
  'leaves node10 and node1#0 alone when node1 is removed',
  story('Names begin alike. What belongs to a node is told by its whole name.', (s) => {
    const { ring } = ringOn(s, single({ node1: 100, node10: 200, 'node1#0': 300, 'my-node1': 400 }));
    for (const node of ['node1', 'node10', 'node1#0', 'my-node1']) ring.add(node);
    ring.remove('node1');
    expect(owners(ring, ['k50', 'k150', 'k250', 'k350'])).toEqual([
      'node10',
      'node10',
      'node1#0',
      'my-node1',
    ]);
    expect(sorted(ring.nodes)).toEqual(['my-node1', 'node1#0', 'node10']);
  }),
);

it(
  'keeps a node in the place that it shares with another when that one leaves, whichever was added first',
  story('Two nodes in one place are two nodes. Who keys nodes by their place loses one of them.', (s) => {
    for (const [order, leaver, stays] of [
      ['abc', 'a', 'b'],
      ['bac', 'a', 'b'],
      ['abc', 'b', 'a'],
      ['bac', 'b', 'a'],
    ] as const) {
      const { ring } = ringOn(s, single({ a: 200, b: 200, c: 300 }));
      for (const node of order) ring.add(node);
      expect(ring.get('k150')).toBe('a');
      ring.remove(leaver);
      expect(owners(ring, ['k150', 'k200', 'k201', 'k301'])).toEqual([stays, stays, 'c', stays]);
      ring.remove(stays);
      expect(owners(ring, ['k150', 'k301'])).toEqual(['c', 'c']);
    }
  }),
);

it(
  'moves keys only to the node that joins, and only from the node that leaves',
  story(
    'Every key that moves besides is a cache miss, or a file sent over the network, for nothing.',
    (s) => {
      const { ring, changed } = quietRing(s, 'ring', { vnodes: 1 });
      const keys = keysOf(1000);
      s.say('after each change, the ring is asked for 1,000 keys');
      for (let i = 0; i < 10; i++) changed('add', `node-${i}`);
      let before = owners(ring, keys);
      for (const [change, node] of [
        ['add', 'node-10'],
        ['add', 'node-11'],
        ['remove', 'node-3'],
        ['remove', 'node-11'],
        ['remove', 'node-0'],
        ['add', 'node-3'],
      ] as const) {
        changed(change, node);
        const after = owners(ring, keys);
        const [from, to] = [before, after];
        const strays = keys.filter((_, i) => from[i] !== to[i] && (change === 'add' ? to : from)[i] !== node);
        expect({ 'keys that moved between other nodes': strays }).toEqual({
          'keys that moved between other nodes': [],
        });
        before = after;
      }
    },
  ),
);

it(
  'agrees with a slow, obvious ring after every one of random joins and leaves',
  agreesWithSlowRing({
    why: 'Whatever has happened before, a ring is what its members make it.',
    seed: 7,
    acts: ['add', 'remove'],
  }),
);
