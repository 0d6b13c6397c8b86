import { tears, virtualDisk, type VirtualDisk } from 'lockstep/kit';
import type { EventLog, LogOptions, Place } from '../solution/api.ts';

/** An operation on the log. `power` cuts the power while a record with this key is being written. */
export type Action =
  { act: 'append' | 'power'; key: string } | { act: 'read' } | { act: 'compact' } | { act: 'retain' };

export interface Input {
  acts: readonly Action[];
}

/** A partition as seen through the log's API. */
export interface PartitionView {
  /** Values by offset; `a3` is the value 3 of the key a. */
  records: { offset: number; text: string }[];
  /** The next offset of the consumer group, if the log supports groups. */
  reader?: number;
}

export interface Step {
  act: Action;
  /** The appended record, and its position if the append was acknowledged. */
  text?: string;
  place?: Place;
  /** The partitions in which the group's offset had fallen behind retention. */
  missed: number[];
  partitions: PartitionView[];
}

/** `broken` is the message of the error, if any, that the action after the last step threw. */
export interface Trace {
  steps: Step[];
  broken?: string;
}

/** Each action takes a second. Retention may delete records older than `retentionMs`. */
export const stepMs = 1_000;
export const retentionMs = 6_000;
export const partitionCount = 2;

type OpenLog = (options: LogOptions) => EventLog;

/** Successive power failures tear the write in different ways. */
const tornWrites = [
  tears['the first half'],
  tears['all, one of them changed'],
  tears['zeros, as many'],
] as const;

/** Owns the disk, and reopens the log after each power failure. */
class Broker {
  now = 0;
  #powerFailures = 0;
  #disk: VirtualDisk = virtualDisk();
  readonly #open: OpenLog;
  log: EventLog;

  constructor(open: OpenLog) {
    this.#open = open;
    this.log = this.#start();
  }

  /** Cuts the power right after the first disk operation in `write`, then reopens the log. */
  losePower(write: () => unknown): void {
    const before = this.#disk.steps;
    write();
    const tear = tornWrites[this.#powerFailures++ % tornWrites.length] ?? tornWrites[0];
    this.#disk = this.#disk.lostPower(tear, Math.min(before + 1, this.#disk.steps));
    this.log = this.#start();
  }

  #start(): EventLog {
    const log = this.#open({ partitions: partitionCount, now: () => this.now, file: this.#disk.file });
    if (log.owned('g', 'm') === undefined) log.join('g', 'm');
    return log;
  }
}

/** Opens a log and records the result of each action. */
export function recordTrace(open: OpenLog, { acts }: Input): Trace {
  const steps: Step[] = [];
  try {
    const broker = new Broker(open);
    for (const [i, act] of acts.entries()) {
      broker.now += stepMs;
      steps.push({ act, ...perform(broker, act, `${i + 1}`), partitions: inspectPartitions(broker.log) });
    }
    return { steps };
  } catch (error) {
    return { steps, broken: error instanceof Error ? error.message : String(error) };
  }
}

function perform(broker: Broker, act: Action, value: string): Pick<Step, 'text' | 'place' | 'missed'> {
  const { log } = broker;
  if (act.act === 'read') return { missed: consume(log) };
  if (act.act === 'compact') log.compact();
  if (act.act === 'retain') log.retain(broker.now - retentionMs);
  if (act.act !== 'append' && act.act !== 'power') return { missed: [] };
  const record = { key: act.key, value };
  const sent = { text: act.key + value, missed: [] };
  if (act.act === 'power') {
    broker.losePower(() => log.append(record));
    return sent;
  }
  const { partition, offset } = log.append(record);
  return { ...sent, place: { partition: Number(partition), offset: Number(offset) } };
}

/**
 * Reads two records from each partition and commits. Returns the partitions in which the group had to skip to
 * the earliest retained record.
 */
function consume(log: EventLog): number[] {
  const { generation = 0, offsets = new Map<number, number>() } = log.owned('g', 'm') ?? {};
  return [...offsets].flatMap(([partition, offset]) => {
    const start = firstReadableOffset(log, partition, offset);
    log.commit('g', generation, partition, log.read(partition, start, 2).next);
    return start === offset ? [] : [partition];
  });
}

/** `offset`, or the partition's first retained offset if that is later. */
function firstReadableOffset(log: EventLog, partition: number, offset: number): number {
  try {
    log.read(partition, offset, 1);
    return offset;
  } catch (error) {
    const { first } = error as { first?: unknown };
    if (typeof first !== 'number') throw error;
    return first;
  }
}

/** An unfinished `read` may return anything, so its results are coerced to numbers and strings. */
function inspectPartitions(log: EventLog): PartitionView[] {
  const offsets = log.owned('g', 'm')?.offsets;
  return Array.from({ length: partitionCount }, (_, partition) => {
    const { records } = log.read(partition, firstReadableOffset(log, partition, 0), 1_000);
    const reader = offsets?.get(partition);
    return {
      records: records.map(({ offset, key, value }) => ({
        offset: Number(offset),
        text: `${String(key)}${String(value)}`,
      })),
      ...(typeof reader === 'number' && { reader }),
    };
  });
}
