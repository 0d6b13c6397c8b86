import type { Batch, EventLog, LogOptions, LogRecord, NewRecord, Place, Share } from './api';
import { emptyGroup, rebalance, type Group } from './groups';
import { hash } from './hash';
import { Journal } from './journal';
import { Partition } from './partition';

/** A producer's last sequence number and the position that was acknowledged for it. */
interface ProducerState {
  number: number;
  place: Place;
}

interface RecordEntry {
  kind: 'record';
  partition: number;
  record: LogRecord;
  producer?: string;
  number?: number;
}

/** An entry of the write-ahead log. Applying the entries in order rebuilds the whole state. */
type Entry =
  | RecordEntry
  | { kind: 'bounds'; partition: number; begin: number; end: number }
  | { kind: 'producer'; producer: string | undefined; sent: ProducerState }
  | { kind: 'group'; name: string; group: Group };

/** Opens the log stored in the files, or an empty log if they are new. */
export const openLog = (options: LogOptions): EventLog => new Log(options);

class Log implements EventLog {
  readonly #now: () => number;
  readonly #tombstoneMs: number;
  readonly #partitions: readonly Partition[];
  readonly #producers = new Map<string | undefined, ProducerState>();
  readonly #groups = new Map<string, Group>();
  readonly #journal: Journal<Entry>;
  /** The round-robin counter for records without a key. */
  #keyless = 0;

  constructor({ partitions, now, file, tombstoneMs = Infinity }: LogOptions) {
    this.#now = now;
    this.#tombstoneMs = tombstoneMs;
    this.#partitions = Array.from({ length: partitions }, () => new Partition());
    this.#journal = new Journal(file, (entry) => this.#apply(entry));
  }

  append({ key, value, producer, number }: NewRecord): Place {
    const sent = this.#producers.get(producer);
    if (sent && sent.number === number) return { ...sent.place };
    const expected = (sent?.number ?? 0) + 1;
    if (producer !== undefined && number !== expected)
      throw new RangeError(`the next record of ${producer} is number ${expected}, not ${number}`);
    const partition = (key === undefined ? this.#keyless++ : hash(key)) % this.#partitions.length;
    const offset = this.#partition(partition).end;
    const record = { offset, key, value, time: this.#now() };
    this.#write({ kind: 'record', partition, record, producer, number });
    return { partition, offset };
  }

  read(partition: number, offset: number, max: number): Batch {
    return this.#partition(partition).read(offset, max);
  }

  join(name: string, member: string): void {
    const { members } = this.#group(name);
    if (!members.includes(member)) this.#share(name, [...members, member]);
  }

  leave(name: string, member: string): void {
    const { members } = this.#group(name);
    if (members.includes(member))
      this.#share(
        name,
        members.filter((other) => other !== member),
      );
  }

  owned(name: string, member: string): Share | undefined {
    const { generation, members, owners, offsets } = this.#group(name);
    if (!members.includes(member)) return undefined;
    const own = this.#partitions.flatMap(({ begin }, partition): [number, number][] =>
      owners[partition] === member ? [[partition, offsets[partition] ?? begin]] : [],
    );
    return { generation, offsets: new Map(own) };
  }

  commit(name: string, generation: number, partition: number, offset: number): boolean {
    const group = this.#group(name);
    if (!this.#groups.has(name) || generation !== group.generation) return false;
    this.#partition(partition).checkOffset(offset);
    this.#write({
      kind: 'group',
      name,
      group: { ...group, offsets: group.offsets.with(partition, offset) },
    });
    return true;
  }

  retain(fromMs: number): void {
    for (const partition of this.#partitions) partition.retain(fromMs);
    this.#journal.rewrite(this.#entries());
  }

  compact(): void {
    const now = this.#now();
    for (const partition of this.#partitions)
      partition.compact(({ value, time }) => value === null && now - time >= this.#tombstoneMs);
    this.#journal.rewrite(this.#entries());
  }

  #partition(number: number): Partition {
    const partition = this.#partitions[number];
    if (!partition) throw new RangeError(`there is no partition ${number}`);
    return partition;
  }

  #group(name: string): Group {
    return this.#groups.get(name) ?? emptyGroup(this.#partitions.length);
  }

  /** Rebalances the group's partitions across `members`, and starts a new generation. */
  #share(name: string, members: readonly string[]): void {
    const group = this.#group(name);
    const owners = rebalance(group.owners, members);
    this.#write({
      kind: 'group',
      name,
      group: { ...group, generation: group.generation + 1, members, owners },
    });
  }

  /** Writes before applying, so that callers see only durable state. */
  #write(entry: Entry): void {
    this.#journal.append(entry);
    this.#apply(entry);
  }

  #apply(entry: Entry): void {
    switch (entry.kind) {
      case 'group':
        return void this.#groups.set(entry.name, entry.group);
      case 'producer':
        return void this.#producers.set(entry.producer, entry.sent);
      case 'bounds':
        return this.#partition(entry.partition).setBounds(entry.begin, entry.end);
      case 'record':
        return this.#append(entry);
    }
  }

  #append({ partition, record, producer, number }: RecordEntry): void {
    this.#partition(partition).append(record);
    if (number !== undefined)
      this.#producers.set(producer, { number, place: { partition, offset: record.offset } });
  }

  /** A snapshot: the fewest entries that rebuild the current state. */
  #entries(): Entry[] {
    return [
      ...this.#partitions.flatMap(({ records, begin, end }, partition): Entry[] => [
        ...records.map((record): Entry => ({ kind: 'record', partition, record })),
        { kind: 'bounds', partition, begin, end },
      ]),
      ...[...this.#producers].map(([producer, sent]): Entry => ({ kind: 'producer', producer, sent })),
      ...[...this.#groups].map(([name, group]): Entry => ({ kind: 'group', name, group })),
    ];
  }
}
