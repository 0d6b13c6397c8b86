import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

export const nodes = ['A', 'B', 'C'] as const;
type NodeName = (typeof nodes)[number];

/** An event on a node. If it receives a message, `from` names the event that sent it. */
interface ScriptedEvent {
  name: string;
  node: NodeName;
  /** True time in ms, which no node knows. */
  at: number;
  from?: string;
}

/** Ten events in true order, three of which send a message. */
export const script: readonly ScriptedEvent[] = [
  { name: 'a', node: 'A', at: 10 },
  { name: 'b', node: 'A', at: 40 },
  { name: 'c', node: 'C', at: 60 },
  { name: 'd', node: 'B', at: 75, from: 'b' },
  { name: 'e', node: 'B', at: 110 },
  { name: 'f', node: 'B', at: 145 },
  { name: 'g', node: 'A', at: 160 },
  { name: 'h', node: 'C', at: 180, from: 'f' },
  { name: 'i', node: 'C', at: 215 },
  { name: 'j', node: 'A', at: 250, from: 'i' },
];

export const knobs = {
  /** The event that the others are compared with, numbered from 1. */
  event: numberKnob(4, evenly(1, script.length, 1)),
  /** The kind of timestamp shown at each event. */
  clock: choiceKnob('wall', ['wall', 'lamport', 'vector']),
  /** The skew of B's clock, in ms; positive means ahead. */
  aheadMs: numberKnob(-60, evenly(-100, 100, 10)),
};
export type State = StateOf<typeof knobs>;

export interface StampedEvent extends ScriptedEvent {
  /** The wall-clock time on its node. */
  wall: number;
  lamport: number;
  /** For each node, the number of events in this event's causal past, including itself. */
  vector: readonly number[];
}

/** Gives every event its three timestamps. */
export function stampEvents(aheadMs: number): StampedEvent[] {
  const stamped = new Map<string, StampedEvent>(); // by event name, and by node for its latest event
  return script.map((one) => {
    const causes = [stamped.get(one.node), stamped.get(one.from ?? '')].filter(
      (event) => event !== undefined,
    );
    const position = nodes.indexOf(one.node);
    const event: StampedEvent = {
      ...one,
      wall: one.at + (one.node === 'B' ? aheadMs : 0),
      lamport: 1 + Math.max(0, ...causes.map(({ lamport }) => lamport)),
      vector: nodes.map(
        (_, index) =>
          Math.max(0, ...causes.map(({ vector }) => vector[index] ?? 0)) + (index === position ? 1 : 0),
      ),
    };
    stamped.set(one.name, event).set(one.node, event);
    return event;
  });
}

type CausalOrder = 'before' | 'after' | 'concurrent' | 'same';

/** The happens-before relation of `one` to `other`, from their vector clocks alone. */
export function causalOrder(one: StampedEvent, other: StampedEvent): CausalOrder {
  const isAtMost = (a: StampedEvent, b: StampedEvent) =>
    a.vector.every((count, index) => count <= (b.vector[index] ?? 0));
  if (one.name === other.name) return 'same';
  if (isAtMost(one, other)) return 'before';
  return isAtMost(other, one) ? 'after' : 'concurrent';
}

/** Whether the wall clocks order the two events against their causal order. */
export const violatesCausality = (one: StampedEvent, other: StampedEvent): boolean => {
  const order = causalOrder(one, other);
  return (order === 'before' && one.wall >= other.wall) || (order === 'after' && one.wall <= other.wall);
};
