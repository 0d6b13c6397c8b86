import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob } from '../../../src/figures/parts/knobs.ts';

export const machines = ['A', 'B', 'C'] as const;
type Machine = (typeof machines)[number];

/** An event on a node. If it receives a message, `from` names the event that sent it. */
interface Happening {
  name: string;
  on: Machine;
  /** True time in ms, which no node knows. */
  at: number;
  from?: string;
}

/** Ten events in true order, three of which send a message. */
export const history: readonly Happening[] = [
  { name: 'a', on: 'A', at: 10 },
  { name: 'b', on: 'A', at: 40 },
  { name: 'c', on: 'C', at: 60 },
  { name: 'd', on: 'B', at: 75, from: 'b' },
  { name: 'e', on: 'B', at: 110 },
  { name: 'f', on: 'B', at: 145 },
  { name: 'g', on: 'A', at: 160 },
  { name: 'h', on: 'C', at: 180, from: 'f' },
  { name: 'i', on: 'C', at: 215 },
  { name: 'j', on: 'A', at: 250, from: 'i' },
];

export const knobs = {
  /** The event that the others are compared with, numbered from 1. */
  event: numberKnob(4, evenly(1, history.length, 1)),
  /** The kind of timestamp shown at each event. */
  clock: choiceKnob('wall', ['wall', 'lamport', 'vector']),
  /** The skew of B's clock, in ms; positive means ahead. */
  aheadMs: numberKnob(-60, evenly(-100, 100, 10)),
};
export type State = StateOf<typeof knobs>;

export interface Event extends Happening {
  /** The wall-clock time on its node. */
  wall: number;
  lamport: number;
  /** For each node, the number of events in this event's causal past, including itself. */
  vector: readonly number[];
}

/** Gives every event its three timestamps. */
export function eventsOf(aheadMs: number): Event[] {
  const known = new Map<string, Event>(); // by event name, and by node for its latest event
  return history.map((one) => {
    const causes = [known.get(one.on), known.get(one.from ?? '')].filter((event) => event !== undefined);
    const place = machines.indexOf(one.on);
    const event: Event = {
      ...one,
      wall: one.at + (one.on === 'B' ? aheadMs : 0),
      lamport: 1 + Math.max(0, ...causes.map(({ lamport }) => lamport)),
      vector: machines.map(
        (_, index) =>
          Math.max(0, ...causes.map(({ vector }) => vector[index] ?? 0)) + (index === place ? 1 : 0),
      ),
    };
    known.set(one.name, event).set(one.on, event);
    return event;
  });
}

export type Relation = 'before' | 'after' | 'neither' | 'same';

/** The happens-before relation of `one` to `other`, from their vector clocks alone. */
export function relation(one: Event, other: Event): Relation {
  const within = (a: Event, b: Event) => a.vector.every((count, index) => count <= (b.vector[index] ?? 0));
  if (one.name === other.name) return 'same';
  if (within(one, other)) return 'before';
  return within(other, one) ? 'after' : 'neither';
}

/** Whether the wall clocks order the two events against their causal order. */
export const isWrongByClock = (one: Event, other: Event): boolean => {
  const truly = relation(one, other);
  return (truly === 'before' && one.wall >= other.wall) || (truly === 'after' && one.wall <= other.wall);
};
