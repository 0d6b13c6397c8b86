import { expect, test } from 'vitest';
import { eventsOf, history, isWrongByClock, machines, relation, type Event } from './model.ts';

const events = eventsOf(-60);
const named = (name: string): Event => events.find((event) => event.name === name) ?? (events[0] as Event);

/**
 * Whether a causal chain of local steps and messages leads from one event to the other, by walking it
 * backwards.
 */
function leadsTo(from: string, to: string): boolean {
  const place = history.findIndex(({ name }) => name === to);
  const { on, from: sender } = history[place] ?? {};
  const previous = history.slice(0, place).findLast((event) => event.on === on)?.name;
  return [previous, sender].some((cause) => cause !== undefined && (cause === from || leadsTo(from, cause)));
}

test('vector clocks order two events if and only if a causal chain connects them', () => {
  for (const one of events)
    for (const other of events) {
      if (one === other) continue;
      const found = leadsTo(one.name, other.name)
        ? 'before'
        : leadsTo(other.name, one.name)
          ? 'after'
          : 'neither';
      expect(relation(one, other), `${one.name} and ${other.name}`).toBe(found);
    }
});

test('a cause has a lower Lamport timestamp than its effect, but the converse does not hold', () => {
  for (const one of events)
    for (const other of events)
      if (relation(one, other) === 'before') expect(one.lamport).toBeLessThan(other.lamport);
  expect([named('c').lamport, named('e').lamport]).toEqual([1, 4]);
  expect(relation(named('c'), named('e'))).toBe('neither');
});

test('each node counts its own events, and learns the others’ counts from messages', () => {
  expect(named('e').vector).toEqual([2, 2, 0]);
  expect(named('j').vector).toEqual([4, 3, 3]);
  for (const event of events)
    expect(event.vector[machines.indexOf(event.on)]).toBe(
      events.filter(({ on, at }) => on === event.on && at <= event.at).length,
    );
});

test('synchronised clocks respect causality; with 60 ms of skew, a message arrives before it is sent', () => {
  const wrong = (aheadMs: number) => {
    const all = eventsOf(aheadMs);
    return all.flatMap((one) =>
      all.filter((other) => isWrongByClock(one, other)).map(({ name }) => one.name + name),
    );
  };
  expect(wrong(0)).toEqual([]);
  expect(wrong(-60)).toContain('bd');
  expect(wrong(100)).toContain('fh');
});
