# yaml-language-server: $schema=../impostors.schema.json
adds-up-the-bytes:
  stage: crash
  test: 'comes back with the record that was being written whole, or without it'
  belief: 'The sum of all bytes changes with each of them.'
  edits:
    frames.ts:
      - find: 'crc = (crc >>> 8) ^ (table[(crc ^ byte) & 0xff] as number);'
        put: 'crc += byte;'
      - find: |-
          const table = Uint32Array.from({ length: 256 }, (_, byte) => {
            for (let bit = 0; bit < 8; bit++) byte = (byte >>> 1) ^ (byte & 1 ? 0xedb88320 : 0);
            return byte;
          });
        put: ''

an-empty-group-is-over:
  stage: groups
  test: 'keeps what a group has committed when all its members have left, and takes no more from them'
  belief: 'A group without members is no group.'
  edits:
    event-log.ts:
      - find: 'return this.#groups.get(name) ?? emptyGroup(this.#partitions.length);'
        put: |-
          const group = this.#groups.get(name);
          return group && group.members.length > 0 ? group : emptyGroup(this.#partitions.length);

appends-behind-a-torn-record:
  stage: crash
  test: 'finds what is appended after a loss of power again after the next one'
  belief: 'What is broken is passed over when the log is read, so it does no harm.'
  edits:
    journal.ts:
      - find: 'this.rewrite(newest.entries);'
        put: 'if (newest.version === 0) this.rewrite([]);'

begins-at-the-first-that-is-left:
  stage: forget
  test: 'begins after the last record that was retired, also where compaction has left holes'
  belief: 'A partition begins with its first record.'
  edits:
    partition.ts:
      - find: '(retired.at(-1)?.offset ?? this.begin - 1) + 1'
        put: 'retired.length > 0 ? (this.records[0]?.offset ?? this.end) : this.begin'

by-the-first-letter:
  stage: keys
  test: 'spreads keys over all partitions: none gets less than half of its share, or half as much again'
  belief: 'Names begin with all kinds of letters.'
  edits:
    hash.ts:
      - find: 'return hash >>> 0;'
        put: 'return text.charCodeAt(0) || hash & 0;'

commits-only-forwards:
  stage: groups
  test: 'goes back if an earlier offset is committed'
  belief: 'A group that has come to 3 cannot have come to 1.'
  edits:
    event-log.ts:
      - find: 'group.offsets.with(partition, offset)'
        put: 'group.offsets.with(partition, Math.max(offset, group.offsets[partition] ?? 0))'

commits-stay-in-memory:
  stage: crash
  test: 'goes on where a group had committed, and commits are confirmed too'
  belief: 'A commit that is lost costs a few repetitions.'
  edits:
    event-log.ts:
      - find: |-
          this.#write({
            kind: 'group',
            name,
            group: { ...group, offsets: group.offsets.with(partition, offset) },
          });
        put: |-
          this.#apply({
            kind: 'group',
            name,
            group: { ...group, offsets: group.offsets.with(partition, offset) },
          });

compacts-in-memory:
  stage: forget
  test: 'gives back the room on the disk, of records and of all else that is written'
  belief: 'The file is only read after a crash: it may be as long as it likes.'
  edits:
    event-log.ts:
      - find: |-
          for (const partition of this.#partitions)
            partition.compact(({ value, time }) => value === null && now - time >= this.#tombstoneMs);
          this.#journal.rewrite(this.#entries());
        put: |-
          for (const partition of this.#partitions)
            partition.compact(({ value, time }) => value === null && now - time >= this.#tombstoneMs);

counts-from-what-is-left:
  stage: forget
  test: 'counts on when the last record is gone, also after a loss of power'
  belief: 'The next offset is the one after the last record.'
  edits:
    partition.ts:
      - find: |-
          this.begin = begin;
          this.end = end;
        put: |-
          this.begin = begin;
          this.end = Math.min(end, (this.records.at(-1)?.offset ?? -1) + 1);

cuts-by-characters:
  stage: crash
  test: 'finds what is appended after a loss of power again after the next one'
  belief: 'A text has as many bytes as characters.'
  edits:
    journal.ts:
      - find: 'this.rewrite(newest.entries);'
        put: |-
          const bytes = newest.file.read();
          const whole = readFrames(bytes);
          const isTorn = whole.reduce<number>((sum, entry) => sum + frame(entry).length, 0) < bytes.length;
          if (isTorn) newest.file.truncate(whole.reduce<number>((sum, entry) => sum + 8 + JSON.stringify(entry).length, 0));
          if (newest.version === 0) this.rewrite([]);

deletes-what-was-read:
  stage: append
  test: 'reads the same again, for whoever asks'
  belief: 'A message that has been delivered is done with.'
  edits:
    partition.ts:
      - find: 'this.records.slice(from, from + max)'
        put: 'this.records.splice(from, max)'

does-not-wait-for-the-new-file:
  stage: forget
  test: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'
  belief: 'The new file is written, so the old one can go.'
  edits:
    journal.ts:
      - find: 'this.#spare.sync();'
        put: "if (!entries.some((entry) => (entry as { kind: string }).kind === 'bounds')) this.#spare.sync();"

empties-the-old-file-first:
  stage: forget
  test: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'
  belief: 'The old file goes, the new one comes: the order makes no difference.'
  edits:
    journal.ts:
      - find: 'this.#spare.truncate(0);'
        put: |-
          this.#spare.truncate(0);
          if (entries.some((entry) => (entry as { kind: string }).kind === 'bounds')) this.#file.truncate(0);

empty-beyond-the-end:
  stage: append
  test: 'refuses offsets and partitions that there are not with a RangeError'
  belief: 'Where there is nothing, there is nothing to read.'
  edits:
    partition.ts:
      - find: 'if (!(Number.isInteger(offset) && offset >= 0 && offset <= this.end))'
        put: 'if (!(Number.isInteger(offset) && offset >= 0))'

empty-key-is-none:
  stage: keys
  test: 'takes the empty text for a key like any other'
  belief: 'A key that is empty is no key.'
  edits:
    event-log.ts:
      - find: '(key === undefined ? this.#keyless++'
        put: '(!key ? this.#keyless++'

first-come:
  stage: keys
  test: 'decides by the key and the number of partitions alone, not by what came before'
  belief: 'Each new key goes to the next partition, and is remembered there: that spreads best.'
  edits:
    event-log.ts:
      - find: '#keyless = 0;'
        put: |-
          #keyless = 0;
          readonly #seen = new Map<string, number>();
      - find: '(key === undefined ? this.#keyless++ : hash(key))'
        put: '(key === undefined ? this.#keyless++ : (this.#seen.set(key, this.#seen.get(key) ?? this.#seen.size).get(key) ?? 0))'
      - find: "import { hash } from './hash';"
        put: ''

forgets-producers:
  stage: crash
  test: 'does so after a loss of power, too, and for a record that lies in another partition than the next'
  belief: 'A repetition comes within seconds, so it is enough to remember it in memory.'
  edits:
    event-log.ts:
      - find: "this.#write({ kind: 'record', partition, record, producer, number });"
        put: |-
          this.#write({ kind: 'record', partition, record });
          if (producer !== undefined && number !== undefined)
          this.#producers.set(producer, { number, place: { partition, offset } });

from-a-retired-offset-to-the-end:
  stage: forget
  test: 'tells who reads a retired offset where the partition begins now'
  belief: 'Who has missed so much had better begin with what is new.'
  edits:
    partition.ts:
      - find: 'if (offset < this.begin) throw new RetiredError(this.begin);'
        put: 'if (offset < this.begin) return { records: [], next: this.end };'
      - find: "import { RetiredError, type Batch, type LogRecord } from './api';"
        put: "import type { Batch, LogRecord } from './api';"

hands-out-its-own-records:
  stage: append
  test: 'keeps what it has, whatever a consumer does to what it read'
  belief: 'Nobody changes what they have read.'
  edits:
    partition.ts:
      - find: 'this.records.slice(from, from + max).map((record) => ({ ...record }))'
        put: 'this.records.slice(from, from + max)'

joins-again:
  stage: groups
  test: 'begins no new generation for who is there already, or leaves without being there'
  belief: 'Who joins is new.'
  edits:
    event-log.ts:
      - find: 'if (!members.includes(member)) this.#share(name, [...members, member]);'
        put: 'this.#share(name, [...members.filter((other) => other !== member), member]);'

keyless-replace-each-other:
  stage: forget
  test: 'keeps all records without a key, and takes the empty text for a key'
  belief: 'No key is a key that many have.'
  edits:
    partition.ts:
      - find: 'record.key === undefined || (last.get(record.key) === record.offset && !isOver(record))'
        put: 'last.get(record.key) === record.offset && !isOver(record)'

keyless-together:
  stage: keys
  test: 'lays records without a key into the partitions in turn'
  belief: 'undefined has a hash, too.'
  edits:
    event-log.ts:
      - find: '(key === undefined ? this.#keyless++ : hash(key))'
        put: 'hash(String(key))'

keyless-tombstones:
  stage: forget
  test: 'removes tombstones at once with a tombstoneMs of 0, and nothing that only looks like one'
  belief: 'Every null is a tombstone.'
  edits:
    partition.ts:
      - find: 'record.key === undefined ||'
        put: '(record.key === undefined && !isOver(record)) ||'

leaves-out-empty-groups:
  stage: forget
  test: 'keeps groups without members, and names of any kind, through compact and a loss of power'
  belief: 'A group without members need not be written again.'
  edits:
    event-log.ts:
      - find: '[...this.#groups].map'
        put: '[...this.#groups].filter(([, { members }]) => members.length > 0).map'

leaves-out-the-groups:
  stage: forget
  test: 'leaves groups, their members and their offsets as they are, also after a loss of power'
  belief: 'Compaction is about records.'
  edits:
    event-log.ts:
      - find: "...[...this.#groups].map(([name, group]): Entry => ({ kind: 'group', name, group })),"
        put: ''

leaves-out-the-producers:
  stage: forget
  test: 'knows a repetition of a record that was compacted, also after a loss of power'
  belief: 'With the records, their producers are done with, too.'
  edits:
    event-log.ts:
      - find: "...[...this.#producers].map(([producer, sent]): Entry => ({ kind: 'producer', producer, sent })),"
        put: ''

length-in-two-bytes:
  stage: crash
  test: 'gives back a long record, and what came after it'
  belief: 'No record is longer than 65,535 bytes.'
  edits:
    frames.ts:
      - find: 'view.setUint32(4, text.length)'
        put: 'view.setUint16(6, text.length)'

logs-share-their-records:
  stage: append
  test: 'shares nothing with another log'
  belief: 'A program has one log, so its records can live in the module.'
  edits:
    event-log.ts:
      - find: 'class Log implements EventLog {'
        put: |-
          const allPartitions: Partition[] = [];

          class Log implements EventLog {
      - find: 'this.#partitions = Array.from({ length: partitions }, () => new Partition());'
        put: 'this.#partitions = Array.from({ length: partitions }, (_, i) => (allPartitions[i] ??= new Partition()));'

made-young-again:
  stage: forget
  test: 'gives each record the time that it had'
  belief: 'A record that is written again is as old as the file that it is in.'
  edits:
    event-log.ts:
      - find: "...records.map((record): Entry => ({ kind: 'record', partition, record })),"
        put: "...records.map((record): Entry => ({ kind: 'record', partition, record: { ...record, time: this.#now() } })),"

leaves-the-old-file-until-next-time:
  stage: forget
  test: has given back the room by the time that the call returns
  belief: 'The old file is emptied when it is needed again.'
  edits:
    journal.ts:
      - find: 'this.#file.truncate(0);'
        put: ''

members-have-to-join-again:
  stage: crash
  test: 'has the same members, shares and generations, and lets no older generation commit'
  belief: 'After a restart all consumers connect again, so the group can begin anew.'
  edits:
    event-log.ts:
      - find: 'new Journal(file, (entry) => this.#apply(entry));'
        put: |-
          new Journal(file, (entry) =>
          this.#apply(entry.kind === 'group' ? { ...entry, group: { ...emptyGroup(partitions), offsets: entry.group.offsets } } : entry),
          );

negative-partition:
  stage: keys
  test: 'gives every key one of the partitions, and counts the offsets of each by itself'
  belief: 'A hash is a number, and % makes it small enough.'
  edits:
    hash.ts:
      - find: 'return hash >>> 0;'
        put: 'return hash | 0;'

never-syncs:
  stage: crash
  test: 'still has what it confirmed when the power fails'
  belief: 'What was written to a file is on the disk.'
  edits:
    journal.ts:
      - find: 'this.#file.sync();'
        put: ''

new-groups-begin-at-0:
  stage: forget
  test: 'leaves to a group what it committed, and its generation, and lets one that has not begun go on where the partition begins'
  belief: 'Every log begins with 0.'
  edits:
    event-log.ts:
      - find: 'offsets[partition] ?? begin]'
        put: 'offsets[partition] ?? Math.min(begin, 0)]'

next-is-what-was-asked-for:
  stage: append
  test: 'reads from an offset on, at most so many, and says where to read on'
  belief: 'Who asks for ten records goes on ten further.'
  edits:
    partition.ts:
      - find: 'return { records, next: (records.at(-1)?.offset ?? this.end - 1) + 1 };'
        put: 'return { records, next: records.length > 0 ? offset + max : this.end };'

no-checksum:
  stage: crash
  test: 'comes back with the record that was being written whole, or without it'
  belief: 'A record is whole if it is as long as it says.'
  edits:
    frames.ts:
      - find: 'if (end > bytes.length || view.getUint32(at) !== crc32(bytes.subarray(at + 4, end))) break;'
        put: 'if (end > bytes.length || end === at + HEADER) break;'

no-two-alike:
  stage: append
  test: 'appends the same text twice if it is told to'
  belief: 'The same message twice in a row is a mistake of the sender.'
  edits:
    event-log.ts:
      - find: 'const offset = this.#partition(partition).end;'
        put: |-
          const offset = this.#partition(partition).end;
          if (!producer && this.#partition(partition).records.at(-1)?.value === value) return { partition, offset: offset - 1 };

old-numbers-get-the-last-answer:
  stage: crash
  test: 'refuses a number that leaves one out, or is long past, with a RangeError, and appends nothing'
  belief: 'Whatever is not new is a repetition.'
  edits:
    event-log.ts:
      - find: 'if (sent && sent.number === number) return { ...sent.place };'
        put: 'if (sent && sent.number >= (number ?? Infinity)) return { ...sent.place };'

old-ones-may-commit:
  stage: groups
  test: 'lets no older generation commit, nor one that is still to come'
  belief: 'Work that was done is done, whoever did it.'
  edits:
    event-log.ts:
      - find: 'generation !== group.generation'
        put: '!generation'

one-count-for-all:
  stage: keys
  test: 'gives every key one of the partitions, and counts the offsets of each by itself'
  belief: 'An offset is the number of a record in the log.'
  edits:
    event-log.ts:
      - find: 'const offset = this.#partition(partition).end;'
        put: 'const offset = this.#partitions.reduce((sum, { end }) => Math.max(sum, end), 0);'

one-record-to-a-line:
  stage: append
  test: 'takes any text as a value: empty, of several lines, with quotes, signs and zeros in it'
  belief: 'A log is a file with a line for each message.'
  edits:
    partition.ts:
      - find: 'this.records.push(record);'
        put: 'this.records.push({ ...record, value: record.value?.split(''\n'')[0] ?? null });'

passes-over-retired-offsets:
  stage: forget
  test: 'tells who reads a retired offset where the partition begins now'
  belief: 'Gone is gone: one reads what there is.'
  edits:
    partition.ts:
      - find: 'if (offset < this.begin) throw new RetiredError(this.begin);'
        put: ''
      - find: "import { RetiredError, type Batch, type LogRecord } from './api';"
        put: "import type { Batch, LogRecord } from './api';"

reading-commits:
  stage: groups
  test: 'commits nothing by reading'
  belief: 'What has been read is done.'
  edits:
    event-log.ts:
      - find: 'return this.#partition(partition).read(offset, max);'
        put: |-
          const batch = this.#partition(partition).read(offset, max);
          for (const group of this.#groups.values()) (group.offsets as number[])[partition] = batch.next;
          return batch;

rebalances-from-zero:
  stage: groups
  test: 'goes on where the last owner committed, whoever has the partition now'
  belief: 'A new owner begins with a clean sheet.'
  edits:
    event-log.ts:
      - find: 'generation: group.generation + 1, members, owners }'
        put: 'generation: group.generation + 1, members, owners, offsets: emptyGroup(owners.length).offsets }'

refusals-use-up-a-turn:
  stage: crash
  test: 'is the same after a call that changes nothing, also in what it does later'
  belief: 'First one finds the partition, then one looks at the rest.'
  edits:
    event-log.ts:
      - find: 'const sent = this.#producers.get(producer);'
        put: |-
          const turn = key === undefined ? this.#keyless++ : 0;
          const sent = this.#producers.get(producer);
      - find: '(key === undefined ? this.#keyless++ : hash(key))'
        put: '(key === undefined ? turn : hash(key))'

retires-in-the-middle:
  stage: forget
  test: 'removes from the beginning only: what comes after a record that stays, stays'
  belief: 'Each record has its time, so each can be judged by itself.'
  edits:
    partition.ts:
      - find: |-
          const kept = this.records.findIndex(({ time }) => time >= fromMs);
          const retired = this.records.splice(0, kept < 0 ? this.records.length : kept);
        put: |-
          const retired = this.records.filter(({ time }) => time < fromMs);
          this.records = this.records.filter(({ time }) => time >= fromMs);

retires-what-is-just-as-old:
  stage: forget
  test: 'removes what is older, and not what is just as old'
  belief: 'Seven days old is too old.'
  edits:
    partition.ts:
      - find: 'time >= fromMs'
        put: 'time > fromMs'

rewrites-only-for-records:
  stage: forget
  test: 'gives back the room of old commits, though no record is removed'
  belief: 'If no record is old enough, there is nothing to do.'
  edits:
    event-log.ts:
      - find: 'retain(fromMs: number): void {'
        put: |-
          retain(fromMs: number): void {
            if (this.#partitions.every(({ records }) => (records[0]?.time ?? fromMs) >= fromMs)) return;

same-generation-if-nothing-moves:
  stage: groups
  test: 'tells all members of a new generation, also if it takes nothing from them'
  belief: 'Who loses nothing need not be disturbed.'
  edits:
    event-log.ts:
      - find: 'generation: group.generation + 1'
        put: 'generation: group.generation + (owners.some((owner, i) => owner !== group.owners[i]) ? 1 : 0)'

searches-from-the-beginning:
  stage: append
  test: 'appends and reads at the same cost in a log of 10,000 records as in one of 50'
  belief: 'findIndex is fast enough.'
  edits:
    partition.ts:
      - find: 'const from = this.#placeOf(offset);'
        put: |-
          const place = this.records.findIndex((record) => record.offset >= offset);
          const from = place < 0 ? this.records.length : place;

shares-out-anew:
  stage: groups
  test: 'moves no more partitions than it must'
  belief: 'One after the other gets a partition, in turn: that is fair.'
  edits:
    event-log.ts:
      - find: 'const owners = shareOut(group.owners, members);'
        put: 'const owners = group.owners.map((_, partition) => members[partition % members.length] ?? null);'
      - find: "import { emptyGroup, shareOut, type Group } from './groups';"
        put: "import { emptyGroup, type Group } from './groups';"

sorts-by-time:
  stage: append
  test: 'notes when each record came, and keeps the order of arrival if the clock is set back'
  belief: 'The order of events is the order of their times.'
  edits:
    partition.ts:
      - find: 'const records = this.records.slice(from, from + max)'
        put: 'const records = this.records.toSorted((a, b) => a.time - b.time).slice(from, from + max)'

stays-if-nothing-is-left:
  stage: forget
  test: 'never brings back what was deleted, however long ago'
  belief: 'Who has read nothing goes on where they were.'
  edits:
    partition.ts:
      - find: '(records.at(-1)?.offset ?? this.end - 1) + 1'
        put: '(records.at(-1)?.offset ?? offset - 1) + 1'

stuck-at-a-compacted-offset:
  stage: forget
  test: 'passes over offsets that were compacted: whoever reads there gets what comes next'
  belief: 'Where there is no record, there is nothing to read yet.'
  edits:
    partition.ts:
      - find: 'const from = this.#placeOf(offset);'
        put: |-
          const from = this.#placeOf(offset);
          if (this.records[from]?.offset !== offset) return { records: [], next: offset };

syncs-first:
  stage: crash
  test: 'still has what it confirmed when the power fails'
  belief: 'There is a sync for each record, wherever it stands.'
  edits:
    journal.ts:
      - find: |-
          this.#file.append(frame({ version: this.#version, entry }));
          this.#file.sync();
        put: |-
          this.#file.sync();
          this.#file.append(frame({ version: this.#version, entry }));

takes-gaps:
  stage: crash
  test: 'refuses a number that leaves one out, or is long past, with a RangeError, and appends nothing'
  belief: 'A number that is higher is new, and that is all that counts.'
  edits:
    event-log.ts:
      - find: 'if (producer !== undefined && number !== due)'
        put: 'if (producer !== undefined && !((number ?? 0) >= due))'

the-end-is-offset-0:
  stage: append
  test: 'reads nothing at the end, and from there what comes later'
  belief: 'Where nothing is read, one begins again.'
  edits:
    partition.ts:
      - find: '(records.at(-1)?.offset ?? this.end - 1) + 1'
        put: '(records.at(-1)?.offset ?? -1) + 1'

the-future-may-commit:
  stage: groups
  test: 'lets no older generation commit, nor one that is still to come'
  belief: 'Only old generations have to be kept out.'
  edits:
    event-log.ts:
      - find: 'generation !== group.generation'
        put: 'generation < group.generation'

the-last-record-is-suspect:
  stage: crash
  test: 'still has what it confirmed when the power fails'
  belief: 'The last record may be torn, so it is safer to leave it out.'
  edits:
    journal.ts:
      - find: '...current.map('
        put: '...current.slice(0, -1).map('

the-latest-time-counts:
  stage: forget
  test: 'keeps the record that came last, though the clock was set back before it'
  belief: 'The last record of a key is the one with the latest time.'
  edits:
    partition.ts:
      - find: 'const last = new Map(this.records.map(({ key, offset }) => [key, offset]));'
        put: 'const last = new Map(this.records.toSorted((a, b) => a.time - b.time).map(({ key, offset }) => [key, offset]));'

the-surplus-moves:
  stage: groups
  test: 'moves no more partitions than it must'
  belief: 'Everybody keeps the same number, and the rest is dealt out again.'
  edits:
    groups.ts:
      - find: 'count < least || (count === least && larger-- > 0)'
        put: 'count < least'
      - find: 'let larger = owners.length % members.length; // So many members have one more.'
        put: ''

tombstones-go-at-once:
  stage: forget
  test: 'keeps a tombstone for tombstoneMs, so that all readers can learn that the key is gone, and then removes it'
  belief: 'There is nothing under the key, so there is nothing to keep.'
  edits:
    event-log.ts:
      - find: 'value === null && now - time >= this.#tombstoneMs'
        put: 'value === null && now - time >= 0 && this.#tombstoneMs < Infinity'

tombstones-go-first:
  stage: forget
  test: 'never brings back what was deleted, however long ago'
  belief: 'First the old tombstones are cleared away, then what was replaced.'
  edits:
    partition.ts:
      - find: 'const last = new Map('
        put: |-
          this.records = this.records.filter((record) => record.key === undefined || !isOver(record));
          const last = new Map(

whoever-leaves-first:
  stage: groups
  test: 'gives each partition to one member, and no member two more than another, whoever comes and goes'
  belief: 'What a member leaves behind goes to the first of the others.'
  edits:
    groups.ts:
      - find: 'give(poorest(counts))'
        put: 'give(members[0] as string)'
      - find: |-
          const poorest = (counts: ReadonlyMap<string | null, number>): string | null =>
            [...counts].reduce((a, b) => (b[1] < a[1] ? b : a))[0];
        put: ''

writes-everything-anew-to-open:
  stage: crash
  test: 'has done each call wholly or not at all, at whatever moment the power fails, and can then be asked again'
  belief: 'Opening is the best moment to tidy up: empty the file, and write what was found.'
  edits:
    journal.ts:
      - find: 'this.rewrite(newest.entries);'
        put: |-
          newest.file.truncate(0);
          this.rewrite(newest.entries);

writes-the-producer-apart:
  stage: crash
  test: 'has done each call wholly or not at all, at whatever moment the power fails, and can then be asked again'
  belief: 'Two small entries are as good as one.'
  edits:
    event-log.ts:
      - find: "this.#write({ kind: 'record', partition, record, producer, number });"
        put: |-
          this.#write({ kind: 'record', partition, record });
          if (producer !== undefined && number !== undefined)
          this.#write({ kind: 'producer', producer, sent: { number, place: { partition, offset } } });

zero-means-for-ever:
  stage: forget
  test: 'removes tombstones at once with a tombstoneMs of 0, and nothing that only looks like one'
  belief: 'A `tombstoneMs` of 0 is none.'
  edits:
    event-log.ts:
      - find: 'this.#tombstoneMs = tombstoneMs;'
        put: 'this.#tombstoneMs = tombstoneMs || Infinity;'

zeros-are-a-record:
  stage: crash
  test: 'comes back with the record that was being written whole, or without it'
  belief: 'The checksum is there for the content.'
  edits:
    frames.ts:
      - find: 'view.setUint32(0, crc32(bytes.subarray(4))); // With the length in it, zeros are no frame.'
        put: 'view.setUint32(0, crc32(bytes.subarray(HEADER)));'
      - find: 'crc32(bytes.subarray(at + 4, end))'
        put: 'crc32(bytes.subarray(at + HEADER, end))'

no-sync-on-open:
  stage: crash
  test: makes a call durable when it is retried after an I/O error
  belief: What can be read from a file is on the disk.
  edits:
    journal.ts:
      - find: newest.file.sync();
        put: ''
      - find: this.rewrite(newest.entries);
        put: |-
          if (newest.version === 0) this.rewrite([]);
          else newest.file.truncate(readFrames(newest.file.read()).reduce<number>((sum, entry) => sum + frame(entry).length, 0));

empties-the-only-durable-file:
  stage: forget
  test: loses nothing when retain or compact is retried after an I/O error
  belief: The file with the higher version is complete, so the other one can be reused.
  edits:
    journal.ts:
      - find: newest.file.sync();
        put: ''

replays-stale-frames:
  stage: forget
  test: ignores stale bytes that an earlier use of a file left in a torn write
  belief: A frame with a valid checksum belongs to the log.
  edits:
    journal.ts:
      - find: later.filter((addition) => addition.version === version)
        put: later

swallows-sync-errors:
  stage: crash
  test: makes a call durable when it is retried after an I/O error
  belief: The bytes are written, and the next sync will cover them.
  edits:
    journal.ts:
      - find: this.#file.sync();
        put: |-
          try {
            this.#file.sync();
          } catch {}

unreadable-means-empty:
  stage: crash
  test: loses nothing when a file operation fails while the log is being opened
  belief: A file that cannot be read does not exist yet.
  edits:
    journal.ts:
      - find: readFrames(file.read())
        put: readFrames(readOrEmpty(file))
      - find: const recover =
        put: |-
          const readOrEmpty = (file: LogFile): Uint8Array => {
            try {
              return file.read();
            } catch {
              return new Uint8Array();
            }
          };

          const recover =

commits-before-the-first-join:
  stage: groups
  test: rejects a commit for a group that no member has ever joined
  belief: A group that nobody has joined is in generation 0.
  edits:
    event-log.ts:
      - find: '!this.#groups.has(name) || '
        put: ''

commits-to-partition-minus-one:
  stage: groups
  test: moves no offset when a commit names a partition that does not exist
  belief: An array rejects an index that it does not have.
  edits:
    event-log.ts:
      - find: this.#partition(partition).checkOffset(offset);
        put: ''

group-names-ignore-case:
  stage: groups
  test: keeps groups and members with similar names apart
  belief: Group names become file names, which ignore case.
  edits:
    event-log.ts:
      - find: this.#groups.get(name)
        put: this.#groups.get(name.toLowerCase())
      - find: this.#groups.has(name)
        put: this.#groups.has(name.toLowerCase())
      - find: this.#groups.set(entry.name,
        put: this.#groups.set(entry.name.toLowerCase(),

joins-group-and-member:
  stage: groups
  test: keeps a group and a member apart when their names contain a separator
  belief: Group and member, joined by a colon, identify a consumer.
  edits:
    event-log.ts:
      - find: if (!members.includes(member)) return undefined;
        put: |-
          const all = [...this.#groups].flatMap(([id, group]) => group.members.map((other) => `${id}:${other}`));
          if (!members.includes(member) && !all.includes(`${name}:${member}`)) return undefined;

trims-producer-names:
  stage: crash
  test: keeps producers with similar names apart, and their texts unchanged, across restarts
  belief: Spaces around a name are a typing mistake.
  edits:
    event-log.ts:
      - find: const sent = this.#producers.get(producer);
        put: |-
          producer = producer?.trim();
          const sent = this.#producers.get(producer);

normalises-on-disk:
  stage: crash
  test: keeps producers with similar names apart, and their texts unchanged, across restarts
  belief: Text is stored in one Unicode normal form.
  edits:
    frames.ts:
      - find: encode(JSON.stringify(entry))
        put: encode(JSON.stringify(entry).normalize())

compacts-normalised-keys:
  stage: forget
  test: keeps similar keys, producers and groups apart through compaction and restarts
  belief: Keys that look the same are the same key.
  edits:
    partition.ts:
      - find: '[key, offset]'
        put: '[key?.normalize(), offset]'
      - find: last.get(record.key)
        put: last.get(record.key.normalize())

compacts-with-plain-object:
  stage: forget
  test: keeps similar keys, producers and groups apart through compaction and restarts
  belief: An object maps any key to its last offset.
  edits:
    partition.ts:
      - find: const last = new Map(this.records.map(({ key, offset }) => [key, offset]));
        put: |-
          const last: Record<string, number> = {};
          for (const { key, offset } of this.records) if (key !== undefined) last[key] = offset;
      - find: last.get(record.key)
        put: last[record.key]

skips-unchanged-commits:
  stage: forget
  test: stores a commit of the offset at which the group would start anyway
  belief: Committing the offset at which the group already is changes nothing.
  edits:
    event-log.ts:
      - find: this.#partition(partition).checkOffset(offset);
        put: |-
          this.#partition(partition).checkOffset(offset);
          if (offset === (group.offsets[partition] ?? this.#partition(partition).begin)) return true;

deduplicates-by-content:
  stage: crash
  test: appends an identical record when it has the next sequence number
  belief: A producer that sends the same record again is retrying.
  edits:
    event-log.ts:
      - find: const due =
        put: |-
          const previous = sent && this.#partition(sent.place.partition).records.find(({ offset }) => offset === sent.place.offset);
          if (sent && previous && previous.key === key && previous.value === value) return { ...sent.place };
          const due =

opening-drops-sequence-numbers:
  stage: crash
  test: keeps producers with similar names apart, and their texts unchanged, across restarts
  belief: Once the records are replayed, their producers need not be written again.
  edits:
    journal.ts:
      - find: this.rewrite(newest.entries);
        put: 'this.rewrite(newest.entries.map((entry) => ({ ...entry, number: undefined })));'

opening-drops-compacted-producers:
  stage: forget
  test: keeps similar keys, producers and groups apart through compaction and restarts
  belief: The producers can be rebuilt from the records.
  edits:
    journal.ts:
      - find: this.rewrite(newest.entries);
        put: "this.rewrite(newest.entries.filter((entry) => (entry as { kind: string }).kind !== 'producer'));"
