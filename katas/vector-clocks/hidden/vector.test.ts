import { expect, it } from 'vitest';
import { property, story } from 'lockstep/kit';
import { VectorClock, type Vector } from './clocks';
import { histories, nodes, withoutZeros } from './histories';

it(
  'counts local events in its own entry',
  story('Two writes on one node need different timestamps, or the second looks like a duplicate.', (s) => {
    const clock = s.create('a', VectorClock, 'a');
    expect(withoutZeros(clock.tick())).toEqual({ a: 1 });
    expect(withoutZeros(clock.tick())).toEqual({ a: 2 });
  }),
);

it(
  'counts a receipt as an event, and learns of new nodes',
  story('A receipt happens after the send, and after everything that the sender knew of.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    expect(withoutZeros(clock.receive({ a: 2, c: 1 }))).toEqual({ a: 2, b: 1, c: 1 });
    expect(withoutZeros(clock.tick())).toEqual({ a: 2, b: 2, c: 1 });
  }),
);

it(
  'keeps the maximum of each entry',
  story('A node that forgets what it has seen reports conflicts with writes that it has replaced.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    clock.receive({ a: 5, c: 1, d: 2 });
    expect(withoutZeros(clock.receive({ a: 3, c: 4 }))).toEqual({ a: 5, b: 2, c: 4, d: 2 });
  }),
);

it(
  'counts a repeated message as a new event',
  story('Two events on one node must never share a timestamp, even if the second brings no news.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    clock.receive({ a: 1 });
    expect(withoutZeros(clock.receive({ a: 1 }))).toEqual({ a: 1, b: 2 });
  }),
);

it(
  'merges its own entry too, before adding 1',
  story(
    'A node that restarts from zero learns its old count from others, and must continue above it.',
    (s) => {
      const clock = s.create('a', VectorClock, 'a');
      expect(withoutZeros(clock.receive({ a: 7, b: 2 }))).toEqual({ a: 8, b: 2 });
    },
  ),
);

it(
  'never changes a timestamp that it has returned',
  story(
    'If stored timestamps share one object with the clock, every write looks equal to the latest.',
    (s) => {
      const clock = s.create('a', VectorClock, 'a');
      const stamps = [clock.tick(), clock.tick(), clock.receive({ b: 1 }), clock.receive({ b: 2 })];
      clock.tick();
      expect(stamps.map(withoutZeros), 'the first four timestamps, read again').toEqual([
        { a: 1 },
        { a: 2 },
        { a: 3, b: 1 },
        { a: 4, b: 2 },
      ]);
    },
  ),
);

it(
  'never changes a vector that it has received',
  story('One message may go to several nodes, and its timestamp is also stored by the sender.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    const sent = { a: 1 };
    clock.receive(sent);
    clock.tick();
    expect(sent, 'the message’s vector').toEqual({ a: 1 });
  }),
);

it(
  'counts exactly the events that each event knows of, in random histories',
  property(
    {
      why: 'A count that is too high hides a conflict. One that is too low invents one.',
      seed: 2,
      runs: 60,
      of: histories,
    },
    (history, s) => {
      const clocks = new Map<string, VectorClock>();
      const stamps: Vector[] = [];
      const pasts: Set<number>[] = []; // For each event, itself and all that happened before it.
      for (const [index, { node, send, causes }] of history.entries()) {
        const clock = clocks.get(node) ?? s.create(node, VectorClock, node);
        clocks.set(node, clock);
        const past = new Set([index, ...causes.flatMap((cause) => [...(pasts[cause] ?? [])])]);
        const countOn = (id: string) => [...past].filter((event) => history[event]?.node === id).length;
        const expected = withoutZeros(Object.fromEntries(nodes.map((id) => [id, countOn(id)])));
        const stamp = send === undefined ? clock.tick() : clock.receive(stamps[send] ?? {});
        expect(withoutZeros(stamp)).toEqual(expected);
        stamps.push(stamp);
        pasts.push(past);
      }
    },
  ),
);

it(
  'keeps the entries of 150 nodes',
  story('A clock that drops old entries reports conflicts with writes that it has already seen.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    const sent = Object.fromEntries(Array.from({ length: 150 }, (_, i) => [`node${i}`, i + 1]));
    clock.receive({ ...sent });
    expect(withoutZeros(clock.tick())).toEqual({ ...sent, b: 2 });
  }),
);

it(
  'merges a vector that includes zeros',
  story('Another node may list a peer that it has not heard from. Its other entries still count.', (s) => {
    const clock = s.create('b', VectorClock, 'b');
    clock.receive({ a: 1 });
    expect(withoutZeros(clock.receive({ a: 0, b: 0, c: 2 }))).toEqual({ a: 1, b: 2, c: 2 });
  }),
);
