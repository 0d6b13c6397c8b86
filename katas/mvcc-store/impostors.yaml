# yaml-language-server: $schema=../impostors.schema.json
snapshot-per-statement:
  stage: snapshots
  test: prevents read skew (G-single)
  belief: Reading only committed data is enough.
  edits:
    mvcc-store.ts:
      - find: 'timestamp <= this.snapshot'
        put: 'timestamp <= this.#shared.lastCommit'

timestamp-from-begin:
  stage: snapshots
  test: orders versions by commit, not by begin
  belief: One timestamp from `begin` can serve as both the snapshot and the commit time.
  edits:
    mvcc-store.ts:
      - find: 'this.snapshot = shared.lastCommit;'
        put: 'this.snapshot = ++shared.lastCommit;'
      - find: 'this.#shared.lastCommit + 1'
        put: 'this.snapshot'
      - find: 'this.#shared.lastCommit = timestamp;'
        put: ''

copies-the-table:
  stage: snapshots
  test: reads only the key that it is asked for
  belief: A snapshot is a copy of the data.
  edits:
    mvcc-store.ts:
      - find: 'shared.open.add(this);'
        put: |-
          shared.open.add(this);
          for (const key of shared.table.keys()) this.#copy.set(key, shared.table.versions(key));
      - find: 'readonly #readKeys ='
        put: |-
          readonly #copy = new Map<string, ReturnType<Table['versions']>>();
          readonly #readKeys =
      - find: 'this.#shared.table.versions(key).find'
        put: 'this.#copy.get(key)?.find'

own-copy-of-the-versions:
  stage: snapshots
  test: keeps committed values only in the table
  belief: The table can be kept small for show, while reads come from a private copy.
  edits:
    mvcc-store.ts:
      - find: 'import type { Table }'
        put: 'import { createTable, type Table }'
      - find: 'this.#shared = { ...options, lastCommit: 0, open: new Set() };'
        put: |-
          const copy = createTable();
          const add: Table['add'] = (key, version) => (copy.add(key, version), options.table.add(key, version));
          const table = { ...options.table, add, versions: (key: string) => (options.table.versions(key), copy.versions(key)) };
          this.#shared = { ...options, table, lastCommit: 0, open: new Set() };

last-committer-wins:
  stage: conflicts
  test: prevents lost updates (P4)
  belief: Snapshots alone keep transactions apart.
  edits:
    mvcc-store.ts:
      - find: 'if (this.#keysToValidate().some((key) => this.#hasChanged(key))) return false;'
        put: ''

always-validates-reads:
  stage: conflicts
  test: commits unless the same key was written
  belief: A stale read is a conflict at every isolation level.
  edits:
    mvcc-store.ts:
      - find: "if (isolation === 'snapshot') return written;"
        put: ''

checks-and-writes-key-by-key:
  stage: conflicts
  test: leaves nothing behind after a failed commit
  belief: One loop can check each key and write it.
  edits:
    mvcc-store.ts:
      - find: 'if (this.#keysToValidate().some((key) => this.#hasChanged(key))) return false;'
        put: ''
      - find: 'for (const [key, value] of this.#writes) this.#shared.table.add(key, { timestamp, value });'
        put: |-
          for (const [key, value] of this.#writes) {
            if (this.#hasChanged(key)) return false;
            this.#shared.table.add(key, { timestamp, value });
          }

visible-key-by-key:
  stage: conflicts
  test: makes a commit visible all at once
  belief: The clock can advance before the versions are in the table.
  edits:
    mvcc-store.ts:
      - find: 'this.#shared.lastCommit + 1'
        put: '++this.#shared.lastCommit'

reader-advances-the-clock:
  stage: conflicts
  test: does not let a reader’s commit reveal an unfinished commit
  belief: Every commit takes a timestamp, even one without writes.
  edits:
    mvcc-store.ts:
      - find: 'if (this.#writes.size === 0) return true;'
        put: ''

scan-skips-own-inserts:
  stage: scans
  test: merges its own writes into a scan, in order
  belief: The table knows every key.
  edits:
    mvcc-store.ts:
      - find: 'to), ...ownKeys]'
        put: 'to)]'

scan-sees-new-keys:
  stage: scans
  test: prevents phantoms (PMP)
  belief: A key that has no version in the snapshot falls back on its oldest version.
  edits:
    mvcc-store.ts:
      - find: 'const value = this.get(key);'
        put: 'const value = this.#writes.has(key) ? this.get(key) : (this.get(key) ?? this.#shared.table.versions(key).find(({ timestamp }) => timestamp > this.snapshot)?.value ?? undefined);'

ignores-the-oldest-reader:
  stage: collect
  test: keeps what the oldest open transaction can read
  belief: The latest snapshot is the one that matters.
  edits:
    mvcc-store.ts:
      - find: 'const [oldest] = open;'
        put: 'const oldest = [...open].at(-1);'

waits-until-idle:
  stage: collect
  test: collects up to the horizon while a transaction is open
  belief: Collection is only safe when no transaction is open.
  edits:
    mvcc-store.ts:
      - find: 'const [oldest] = open;'
        put: |-
          if (open.size > 0) return;
          const [oldest] = open;

failed-commit-stays-open:
  stage: collect
  test: moves the horizon after a failed commit
  belief: The client will call `abort` after a failed commit.
  edits:
    mvcc-store.ts:
      - find: 'if (this.#keysToValidate().some((key) => this.#hasChanged(key))) return false;'
        put: |-
          if (this.#keysToValidate().some((key) => this.#hasChanged(key))) {
            this.#shared.open.add({ snapshot: this.snapshot } as Transaction);
            return false;
          }

releases-twice:
  stage: collect
  test: keeps a snapshot until all transactions that share it have ended
  belief: Every `abort` releases one user of the snapshot, even after a commit.
  edits:
    mvcc-store.ts:
      - find: 'abort(): void {'
        put: |-
          abort(): void {
            if (!this.#shared.open.has(this)) Object.assign(this.#shared, { released: this.snapshot });
      - find: 'const [oldest] = open;'
        put: "const [oldest] = [...open].filter(({ snapshot }) => snapshot !== Reflect.get(this.#shared, 'released'));"

drops-only-the-tombstone:
  stage: collect
  test: removes a deleted key completely, once nobody can read it
  belief: A tombstone holds no value, so it can go at any time.
  edits:
    mvcc-store.ts:
      - find: 'if (visible?.value === null) table.remove(key, visible.timestamp);'
        put: 'for (const { timestamp, value } of table.versions(key)) if (value === null) table.remove(key, timestamp);'

tombstone-first:
  stage: collect
  test: never revives a deleted value, even halfway through
  belief: The order of the removals does not matter.
  edits:
    mvcc-store.ts:
      - find: 'for (const { timestamp } of hidden) table.remove(key, timestamp);'
        put: |-
          if (visible?.value === null) table.remove(key, visible.timestamp);
          for (const { timestamp } of hidden) table.remove(key, timestamp);

collects-the-evidence:
  stage: collect
  test: still finds a conflict after collection
  belief: A key can go if no open transaction can see a value for it.
  edits:
    mvcc-store.ts:
      - find: 'for (const { timestamp } of hidden) table.remove(key, timestamp);'
        put: |-
          const all = table.versions(key);
          const isSeen = [...open].some(({ snapshot }) => all.find(({ timestamp }) => timestamp <= snapshot)?.value != null);
          if (all[0].value === null && !isSeen) for (const { timestamp } of all.toReversed()) table.remove(key, timestamp);
          for (const { timestamp } of hidden) table.remove(key, timestamp);

validates-only-found-keys:
  stage: serializable
  test: prevents write skew on keys that were missing
  belief: A read that finds nothing depends on nothing.
  edits:
    mvcc-store.ts:
      - find: 'this.#readKeys.add(key);'
        put: ''
      - find: 'return visible?.value ?? undefined;'
        put: |-
          if (visible) this.#readKeys.add(key);
          return visible?.value ?? undefined;

validates-no-ranges:
  stage: serializable
  test: prevents write skew on a range (G2)
  belief: A scan reads only the keys that it returns.
  edits:
    mvcc-store.ts:
      - find: '[...written, ...this.#readKeys, ...scanned]'
        put: '[...written, ...this.#readKeys]'

range-ends-at-last-row:
  stage: serializable
  test: prevents write skew for every kind of read and write
  belief: A scan that finds rows has read only as far as the last of them.
  edits:
    mvcc-store.ts:
      - find: 'this.#readRanges.push([from, to]);'
        put: 'this.#readRanges.push([from, this.#shared.table.keys(from, to).at(-1) ?? to]);'

collects-the-commit-log:
  stage: serializable
  test: validates correctly after collection
  belief: Collection may clear the list of recently written keys that validation searches.
  edits:
    mvcc-store.ts:
      - find: 'open: Set<Transaction>;'
        put: |-
          open: Set<Transaction>;
          recent?: string[];
      - find: 'const [oldest] = open;'
        put: |-
          const [oldest] = open;
          this.#shared.recent = [];
      - find: 'this.#shared.lastCommit = timestamp;'
        put: |-
          this.#shared.lastCommit = timestamp;
          (this.#shared.recent ??= []).push(...this.#writes.keys());
      - find: '...scanned]'
        put: '...scanned.filter((key) => this.#shared.recent?.includes(key))]'

validates-read-only:
  stage: serializable
  test: always commits a read-only transaction
  belief: Every transaction with a stale read must abort.
  edits:
    mvcc-store.ts:
      - find: 'if (this.#writes.size === 0) return true;'
        put: 'if (this.#writes.size === 0) return !this.#keysToValidate().some((key) => this.#hasChanged(key));'

aborts-after-any-commit:
  stage: serializable
  test: commits if nothing that it used has changed
  belief: Aborting is always safe, so any concurrent commit may count as a conflict.
  edits:
    mvcc-store.ts:
      - find: '[...written, ...this.#readKeys, ...scanned]'
        put: 'table.keys()'

bounds-in-locale-order:
  stage: scans
  test: compares the bounds of a scan as < does
  belief: localeCompare gives the same order as <.
  edits:
    mvcc-store.ts:
      - find: from <= key && key < to
        put: from.localeCompare(key) <= 0 && key.localeCompare(to) < 0

validates-in-locale-order:
  stage: serializable
  test: validates a range in the same order as it scans it
  belief: localeCompare gives the same order as <.
  edits:
    mvcc-store.ts:
      - find: '=> table.keys(from, to));'
        put: '=> table.keys().filter((key) => from.localeCompare(key) <= 0 && key.localeCompare(to) < 0));'

timestamps-as-text:
  stage: conflicts
  test: detects a conflict in each of 12 rounds
  belief: Timestamps can be compared as text.
  edits:
    mvcc-store.ts:
      - find: newest.timestamp > this.snapshot
        put: String(newest.timestamp) > String(this.snapshot)

checks-recent-commits:
  stage: conflicts
  test: detects a conflict that is 300 commits old
  belief: Only the last 100 commits can conflict.
  edits:
    mvcc-store.ts:
      - find: newest.timestamp > this.snapshot
        put: newest.timestamp > Math.max(this.snapshot, this.#shared.lastCommit - 100)

horizon-sorted-as-text:
  stage: collect
  test: keeps an old snapshot through collections during 300 commits
  belief: sort() puts the smallest number first.
  edits:
    mvcc-store.ts:
      - find: const [oldest] = open;
        put: const [oldest] = [...open].map(({ snapshot }) => snapshot).sort();
      - find: oldest?.snapshot
        put: oldest

keeps-100-commits:
  stage: collect
  test: keeps an old snapshot through collections during 300 commits
  belief: No transaction stays open for 100 commits.
  edits:
    mvcc-store.ts:
      - find: oldest?.snapshot ?? lastCommit
        put: Math.max(oldest?.snapshot ?? lastCommit, lastCommit - 100)

collects-empty-values:
  stage: collect
  test: treats an empty key or value like any other
  belief: A version without content is a tombstone.
  edits:
    mvcc-store.ts:
      - find: visible?.value === null
        put: visible && !visible.value

empty-key-stops-collection:
  stage: collect
  test: treats an empty key or value like any other
  belief: A falsy key marks the end of the table.
  edits:
    mvcc-store.ts:
      - find: of table.keys()) {
        put: |-
          of table.keys()) {
            if (!key) break;

validates-1000-reads:
  stage: serializable
  test: prevents write skew on the first and the last of 1,200 reads
  belief: A cap on the read set is a harmless bound on memory.
  edits:
    mvcc-store.ts:
      - find: this.#readKeys.add(key);
        put: if (this.#readKeys.size < 1_000) this.#readKeys.add(key);
