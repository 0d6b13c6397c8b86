import { expect, test } from 'vitest';
import { stampEvents, script, violatesCausality, nodes, causalOrder, type StampedEvent } from './model.ts';

const events = stampEvents(-60);
const named = (name: string): StampedEvent =>
  events.find((event) => event.name === name) ?? (events[0] as StampedEvent);

/**
 * Whether a causal chain of local steps and messages leads from one event to the other, by walking it
 * backwards.
 */
function happensBefore(from: string, to: string): boolean {
  const position = script.findIndex(({ name }) => name === to);
  const { node, from: sender } = script[position] ?? {};
  const previous = script.slice(0, position).findLast((event) => event.node === node)?.name;
  return [previous, sender].some(
    (cause) => cause !== undefined && (cause === from || happensBefore(from, cause)),
  );
}

test('vector clocks order two events if and only if a causal chain connects them', () => {
  for (const one of events)
    for (const other of events) {
      if (one === other) continue;
      const found = happensBefore(one.name, other.name)
        ? 'before'
        : happensBefore(other.name, one.name)
          ? 'after'
          : 'concurrent';
      expect(causalOrder(one, other), `${one.name} and ${other.name}`).toBe(found);
    }
});

test('a cause has a lower Lamport timestamp than its effect, but the converse does not hold', () => {
  for (const one of events)
    for (const other of events)
      if (causalOrder(one, other) === 'before') expect(one.lamport).toBeLessThan(other.lamport);
  expect([named('c').lamport, named('e').lamport]).toEqual([1, 4]);
  expect(causalOrder(named('c'), named('e'))).toBe('concurrent');
});

test('each node counts its own events, and learns the others’ counts from messages', () => {
  expect(named('e').vector).toEqual([2, 2, 0]);
  expect(named('j').vector).toEqual([4, 3, 3]);
  for (const event of events)
    expect(event.vector[nodes.indexOf(event.node)]).toBe(
      events.filter(({ node, at }) => node === event.node && at <= event.at).length,
    );
});

test('synchronised clocks respect causality; with 60 ms of skew, a message arrives before it is sent', () => {
  const wrong = (aheadMs: number) => {
    const all = stampEvents(aheadMs);
    return all.flatMap((one) =>
      all.filter((other) => violatesCausality(one, other)).map(({ name }) => one.name + name),
    );
  };
  expect(wrong(0)).toEqual([]);
  expect(wrong(-60)).toContain('bd');
  expect(wrong(100)).toContain('fh');
});
