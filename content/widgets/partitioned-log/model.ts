import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const partitionCount = 4;
/** Messages per partition. All of them exist from the start. */
export const partitionLength = 8;
/** Messages that a consumer fetches and commits together. */
export const batchSize = 4;
/**
 * When consumer 1 crashes, and the delay until its partitions are reassigned, in seconds. A message takes one
 * second.
 */
export const crash = { at: 6, detectedAfter: 3 };

export const knobs = {
  consumers: wholeKnob(2, 1, 6),
  /** Whether a consumer commits a batch's offset before or after processing it. */
  commit: choiceKnob('after', ['after', 'before']),
  /** The time shown, in seconds. */
  at: wholeKnob(7, 0, 34),
};
export type State = StateOf<typeof knobs>;

export interface Partition {
  /** The assigned consumer, numbered from 1. It may have crashed. */
  owner: number;
  /** The committed offset, at which the next owner resumes. */
  committed: number;
  /** How many times each message was processed. */
  reads: number[];
  /** The current owner's offset, and the end of its batch. */
  position: number;
  end: number;
}

export const isDead = (consumer: number, at: number): boolean => consumer === 1 && at >= crash.at;

/** Simulates the consumer group up to second `at`. */
export function simulateGroup({ consumers, commit, at }: State): Partition[] {
  const partitions = Array.from({ length: partitionCount }, (_, index) => ({
    owner: (index % consumers) + 1,
    committed: 0,
    reads: Array.from({ length: partitionLength }, () => 0),
    position: 0,
    end: 0,
  }));
  for (let second = 0; second < at; second += 1) {
    if (second === crash.at + crash.detectedAfter) rebalance(partitions, consumers);
    for (let consumer = 1; consumer <= consumers; consumer += 1)
      if (!isDead(consumer, second)) consumeOne(partitions, consumer, commit);
  }
  return partitions;
}

/**
 * Processes one message from the current batch, or starts a batch in the partition that is furthest behind.
 */
function consumeOne(partitions: readonly Partition[], consumer: number, commit: State['commit']) {
  const assigned = partitions.filter(
    ({ owner, position }) => owner === consumer && position < partitionLength,
  );
  const inProgress = assigned.find(({ position, end }) => position < end);
  const partition = inProgress ?? assigned.toSorted((a, b) => a.position - b.position)[0];
  if (!partition) return;
  if (!inProgress) partition.end = Math.min(partitionLength, partition.position + batchSize);
  if (commit === 'before') partition.committed = partition.end;
  partition.reads = partition.reads.map((reads, offset) =>
    offset === partition.position ? reads + 1 : reads,
  );
  partition.position += 1;
  if (partition.position === partition.end) partition.committed = partition.end;
}

/**
 * Reassigns each partition of the crashed consumer to the least loaded one, which resumes at the committed
 * offset.
 */
function rebalance(partitions: readonly Partition[], consumers: number) {
  const alive = Array.from({ length: consumers - 1 }, (_, index) => index + 2);
  const load = (consumer: number) => partitions.filter(({ owner }) => owner === consumer).length;
  for (const partition of partitions.filter(({ owner }) => owner === 1)) {
    const [next] = alive.toSorted((a, b) => load(a) - load(b));
    if (next === undefined) return;
    Object.assign(partition, { owner: next, position: partition.committed, end: partition.committed });
  }
}

export type MessageStatus = 'unread' | 'once' | 'open' | 'twice' | 'lost';

/** `open` means processed but not committed. `lost` means committed but never processed. */
export function messageStatus(partition: Partition, offset: number, at: number): MessageStatus {
  const reads = partition.reads[offset] ?? 0;
  if (reads > 1) return 'twice';
  if (reads === 1) return offset < partition.committed ? 'once' : 'open';
  const passed = isDead(partition.owner, at) || offset < partition.position;
  return offset < partition.committed && passed ? 'lost' : 'unread';
}

export function countByStatus(partitions: readonly Partition[], at: number): Record<MessageStatus, number> {
  const counts = { unread: 0, once: 0, open: 0, twice: 0, lost: 0 };
  for (const partition of partitions)
    partition.reads.forEach((_, offset) => (counts[messageStatus(partition, offset, at)] += 1));
  return counts;
}
