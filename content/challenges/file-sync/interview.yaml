# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a service like Dropbox, which keeps files in sync.

questions:
  activity:
    ask: How often do devices save files and check for changes?
    answer: Plan for 40 saves and 200 polls per second. Most polls find nothing, but a poll must show any change that is more than a second old. A folder has at most 200 files.
    requirement: There are 40 saves and 200 polls per second, and a poll is at most 1 s out of date.
    why: The most frequent request is the one that returns nothing, so its cost can dominate the database’s load.
  transfer:
    ask: Should a small edit upload the whole file again?
    answer: No. Devices split a file into at most 30 chunks of 500 kB, named by their hashes. Do not ask for a chunk that a file in the folder already uses.
    requirement: Files share chunks of 500 kB, and a chunk that is in use is not uploaded again.
    why: A chunk no longer belongs to one file. That changes the data model, and makes it hard to tell when a chunk may be deleted.
  conflicts:
    ask: What happens when two people edit the same file at the same time?
    answer: If both started from the same version, exactly one save succeeds, and the other is told of the conflict. You need not merge them.
    requirement: Of two saves based on one version, one succeeds and the other gets a conflict.
    why: If the last write simply wins, somebody’s work disappears without a warning.
  history:
    ask: Do we need old versions?
    answer: No, only the current one must stay readable. We do not want to pay for data that no file uses, so delete it eventually.
    requirement: Unused chunks are eventually deleted, and current versions always stay readable.
    why: Deletion runs while people are saving, and data that was unused a moment ago may be needed again.
  interrupted:
    ask: What if a laptop is closed halfway through a save?
    answer: It may continue weeks later, repeat the save, or never return. It may even believe that a failed upload succeeded. Nobody must get a version with a piece missing.
    requirement: A save can be late, repeated or incomplete, yet every committed version is whole.
    why: You cannot take a device’s word for what is stored. One broken version would spread to every other device.

  watcher:
    ask: How does a device detect that a file has changed?
    answer: That depends on the operating system. Assume that the client notices every edit.
    why: The service gets the same request, however the laptop noticed the change.
  office-files:
    ask: Which types of file do we have to support?
    answer: Any. To us, they are all bytes.
    why: The service never opens a file. Its size and how often it changes matter, but its type does not.
  progress:
    ask: Do users need to see the progress of a large upload?
    answer: Yes, and the client shows it. It knows what it has sent.
    why: A progress bar needs no request to your service, so it adds no load.
  metadata:
    ask: Where do we keep the metadata?
    answer: Show me when you draw the design.
    why: Choosing the stores is your task. First find out what must be true of a file’s versions.
  conflict-name:
    ask: How do we present a conflicting copy to its owner?
    answer: The client saves it under another name.
    why: This skips the important question, which is what counts as a conflict, for a detail of the user interface.
  buckets:
    ask: Should we have more than one storage bucket?
    answer: Use as many as you like.
    why: A bucket holds any number of objects. This is configuration, which can wait until there is a design.

whiteboard:
  correct:
    ask: Two devices edit version 6 of a file, and commit at the same moment. Exactly one must be told that it succeeded. A device sends its commit again, with the same ID, after a lost response, or after uploading a chunk that you said was missing. How do you decide a commit?
    change: I supply a service, an object store to which devices upload chunks, and a log of versions that they poll. A commit is refused if one of its chunks is not stored.
    approaches:
      id-in-the-log:
        from: mark-and-sweep
        say: One transaction looks for the commit’s ID in the log, and reports success if it is there. Otherwise it checks the base version and appends the new one. A refusal leaves no record.
        tradeOff: The check and the write are atomic, so one rival wins, and its repeat is recognised even after later versions. The log needs an index on the ID, and must keep each entry for as long as a repeat can arrive.
        parts: &one-server
          db:
            shards: 1
            tables: &tables
              folders: &folders { columns: { folder: string, lastSeq: number }, partitionKey: [folder] }
              files: &files
                columns: { folder: string, file: string, version: number }
                partitionKey: [folder]
                sortKey: [file]
              versions: &versions
                columns:
                  {
                    folder: string,
                    seq: number,
                    file: string,
                    version: number,
                    hashes: json,
                    commitId: string,
                  }
                partitionKey: [folder]
                sortKey: [seq]
                indexes: [{ columns: [folder, commitId], unique: true }, { columns: [folder, file, version] }]
              chunks: &chunks
                columns: { folder: string, hash: string, state: string, lastUsed: number }
                partitionKey: [folder]
                sortKey: [hash]
        handlers: &hash-as-key
          - &key-is-hash { replace: '/${chunk.generation}', with: '' }
          - &no-generation { replace: 'generation: crypto.randomUUID(), ', with: '' }
          - &delete-if-marked { replace: '{ generation: chunk.generation }', with: "{ state: 'deleting' }" }
      no-commit-id:
        say: One transaction appends version 7 if the file is still at version 6, and otherwise reports a conflict. That is a compare-and-set, so a repeat cannot create a second version.
        tradeOff: A repeat creates nothing, but it gets the wrong answer. The winner whose response was lost finds the file at version 7, and is told of a conflict with its own commit.
        fails: shared-folders
        rule: one-winner
        parts: *one-server
        handlers: *hash-as-key
      check-then-append:
        from: mark-and-sweep
        say: I check the base version with a strongly consistent read. A short transaction then appends the new version, unless the commit’s ID is in the log, which means that it has succeeded.
        tradeOff: The base version is checked outside the transaction. Both devices read version 6, their IDs differ, and both are told that they created version 7.
        fails: shared-folders
        rule: one-winner
        parts: *one-server
        handlers:
          - *key-is-hash
          - *no-generation
          - { replace: 'const current = await tx.files.get({ folder, file });', with: '' }
          - replace: return db.transaction(
            with: "const current = await db.files.get({ folder, file }, { consistency: 'strong' }); return db.transaction("
      replay-every-answer:
        from: mark-and-sweep
        say: The commit’s ID is an idempotency key. One transaction checks the base version, appends the new one or refuses, and stores its answer under the key. A repeat gets the stored answer.
        tradeOff: A success or a conflict is final, but a missing chunk is not. The device uploads the chunk and commits again, only to get the stored refusal, so it cannot complete that save.
        fails: shared-folders
        rule: upload-once
        parts:
          db:
            shards: 1
            tables:
              folders: *folders
              files: *files
              versions: *versions
              chunks: *chunks
              answers:
                columns: { folder: string, commitId: string, answer: string }
                partitionKey: [folder]
                sortKey: [commitId]
        handlers:
          - *key-is-hash
          - *no-generation
          - replace: return db.transaction(async (tx) => {
            with: |-
              const once = (decide) =>
                db.transaction(async (tx) => {
                  const stored = await tx.answers.get({ folder, commitId });
                  if (stored) return stored.answer;
                  const answer = await decide(tx);
                  await tx.answers.put({ folder, commitId, answer });
                  return answer;
                });
              return once(async (tx) => {
          - { replace: 'const [earlier] = await tx.versions.query({ folder, commitId });', with: '' }
          - { replace: "if (earlier) return 'committed';", with: '' }

  scale:
    ask: There are now 40 saves and 200 polls per second over 60 folders, which is too much for one database server. A poll asks what has changed in a folder since its cursor, and may be 1 s late. Most files in all folders contain the same logo, and a save updates its chunks’ rows. A write takes at least 15 ms. How do you divide the data?
    approaches:
      shard-by-folder:
        from: mark-and-sweep
        say: I shard every table by folder, so a chunk is stored again in each folder that uses it. Commits in a folder take turns at one counter, and each poll queries its shard.
        tradeOff: Each transaction and each poll stays on one shard, and folders do not compete for rows. You store the logo once per folder, and one very busy folder would be limited by its counter.
        parts: &sharded { db: { tables: *tables } }
        handlers: *hash-as-key
      cached-counter:
        from: mark-and-sweep
        say: Each folder has its own counter, log and chunks on one shard. A cache keeps the counter for 500 ms, with no invalidation, and a poll reads the log if its cursor is behind.
        tradeOff: Folders do not compete for rows, and many empty polls end at the cache. But a change can appear 500 ms later, and with about three polls per folder per second, the cache also misses often.
        parts:
          api: { calls: [{ to: db }, { to: objects }, { to: cache }] }
          cache: {}
          db: { tables: *tables }
        handlers:
          - *key-is-hash
          - *no-generation
          - replace: 'after }, { db }) {'
            with: |-
              after }, { db, cache }) {
                let lastSeq = await cache.get(folder);
                if (lastSeq === undefined) {
                  lastSeq = (await db.folders.get({ folder }))?.lastSeq ?? 0;
                  await cache.set(folder, lastSeq, { ttlMs: 500 });
                }
                if (lastSeq <= after) return { changes: [], cursor: after };
      global-sequence:
        say: I shard the files, the log and the chunks by folder. Each commit takes its number from a shared counter in its transaction, so a cursor is valid on any shard, even if a folder moves.
        tradeOff: Every commit reads and writes the same row, so commits to unrelated folders conflict and restart. More shards do not help, because that row is on one of them.
        fails: normal
        parts: *sharded
        handlers: *hash-as-key
      chunks-by-hash:
        from: mark-and-sweep
        say: I shard the files and the log by folder, with a counter for each. The chunks’ rows are sharded by hash, which spreads them evenly and stores each chunk only once.
        tradeOff: Hashing spreads the rows, but not the writes to one row. Nearly every commit updates the logo’s row, so unrelated folders compete for that row, however many shards you add.
        fails: normal
        parts:
          db:
            tables:
              folders: *folders
              files: *files
              versions: *versions
              chunks: { columns: { hash: string, state: string, uses: number }, partitionKey: [hash] }
        handlers:
          - *key-is-hash
          - *no-generation
          - { replace: '${chunk.folder}/', with: '' }
          - { replace: 'known = await tx.chunks.query({ folder, ', with: 'known = await db.chunks.query({ ' }
          - { replace: '({ folder, hash, state', with: '({ hash, state' }
          - {
              replace: 'chunks = await tx.chunks.query({ folder, ',
              with: 'chunks = await db.chunks.query({ ',
            }
          - { replace: 'db.chunks.get({ folder, hash })', with: 'db.chunks.get({ hash })' }
          - replace: await tx.chunks.put(rows);
            with: for (const row of rows.slice(known.length)) await tx.chunks.insert(row);
          - { replace: '...chunk, lastUsed: Date.now()', with: '...chunk, uses: 0' }
          - replace: "await tx.chunks.put(chunks.map((chunk) => ({ ...chunk, state: 'stored', lastUsed: Date.now() })));"
            with: |-
              for (const { hash, state } of chunks)
                if (state === 'stored') await tx.chunks.increment({ hash }, { uses: 1 });
                else await tx.chunks.put({ hash, state: 'stored', uses: 1 });

  survive:
    ask: Chunks that no current version uses must eventually leave the object store. At any moment, a device can commit a file that uses an old chunk again, without uploading it. Your collector can crash between any two calls, and runs again days later. How does it work?
    approaches:
      mark-and-sweep:
        say: I list the chunks in use. Each other row is marked, on condition that no save has touched it for a week, and commits refuse marked chunks. I delete the object, then the row.
        tradeOff: The commit and the collector decide on the same row, and the mark lets the next run finish after a crash. But each run reads every file, and a device that needs a marked chunk must wait for a collector.
        parts: *sharded
        handlers: *hash-as-key
      reference-counts:
        say: Commits keep a reference count in each chunk’s row. If it is still 0, one transaction moves an old chunk’s key to a trash table. I then delete the object and the trash row.
        tradeOff: The collector reads no files, and the trash table remembers each object until it has gone. But every commit must keep the counts exact, because a count that is too low deletes a chunk that is in use.
      unconditional-mark:
        say: I query for chunks that no file uses, sparing any that a save has touched within a week. I mark the results, which makes commits refuse them, and delete the object, then the row.
        tradeOff: A device can reuse a chunk of any age. If it commits between the query and the mark, the collector deletes a chunk of a current version. The mark itself must check that the chunk is still idle.
        fails: collection
        rule: intact
        parts: *sharded
        handlers: *hash-as-key
      no-trash:
        say: Commits keep a reference count in each chunk’s row. I delete an old row if its count is still 0, and only then its object, so no row ever points to a missing object.
        tradeOff: No file is damaged, but the row was the only record of the object. If the collector crashes between the two deletions, no later run finds that object, and you pay for it indefinitely.
        fails: crashes
        rule: collected
        parts:
          db:
            tables:
              files:
                columns: { folder: string, file: string, version: number, hashes: json, seq: number }
                partitionKey: [folder]
                sortKey: [file]
                indexes: [{ columns: [folder, seq] }]
              commits:
                { columns: { folder: string, commitId: string }, partitionKey: [folder], sortKey: [commitId] }
              chunks:
                columns: { folder: string, hash: string, key: string, refs: number, askedAt: number }
                partitionKey: [folder]
                sortKey: [hash]
        handlers:
          - { replace: 'await db.trash.delete({ folder, key });', with: '' }

  every-fault:
    ask: A device uploads a chunk again just after it has been collected. Two collectors can overlap, two devices can upload the same chunk, and any call can time out and still take effect later. The object store has no conditional delete. How do you keep the new upload safe, and leave no garbage behind?
    approaches:
      key-for-each-row:
        from: mark-and-sweep
        say: An object’s key is the hash and a random suffix, drawn when the chunk’s row is created. Uploads share that key until the row is deleted, so a download has to look it up.
        tradeOff: A new row means a new key, so a late delete finds nothing, and every object has a row that names it. In return, you cannot derive an object’s key from its hash.
      hash-as-key:
        say: I keep the hash as the key, so uploads are idempotent. A marked chunk gets no upload URL until the store has confirmed the deletion and the collector has removed the row.
        tradeOff: One confirmed delete does not mean that no other is on its way. A delete that was delayed or timed out arrives after the new upload, and removes a chunk of a current version.
        fails: every-fault
        rule: intact
        parts: *sharded
        handlers: [*no-generation, *delete-if-marked]
      check-before-delete:
        from: mark-and-sweep
        say: The key stays the hash. Just before each delete, the collector reads the row from the primary, and skips the chunk unless it is still marked. A commit checks that a new object exists.
        tradeOff: Both checks are true when they run, but neither can stop a delete that has already been sent. That delete can arrive after the new upload and its commit, and remove the chunk.
        fails: every-fault
        rule: intact
        parts: *sharded
        handlers:
          - *key-is-hash
          - *no-generation
          - *delete-if-marked
          - replace: await objects.delete(keyOf(chunk));
            with: |-
              const row = await db.chunks.get({ folder, hash: chunk.hash }, { consistency: 'strong' });
              if (row?.state !== 'deleting') continue;
              await objects.delete(keyOf(chunk));
      key-for-each-upload:
        from: mark-and-sweep
        say: Each upload URL gets a key with a fresh random suffix, so no key is ever used twice. The chunk’s row records the latest key, which commits, downloads and the collector use.
        tradeOff: A late delete cannot reach a new object. But when a chunk is asked for twice before its commit, the second key replaces the first. No row names the first object any more, so it is never collected.
        fails: every-fault
        rule: collected
        handlers:
          - replace: const rows = [...known, ...added]
            with: |-
              const renewed = known.map((chunk) => (chunk.state === 'uploading' ? { ...chunk, generation: crypto.randomUUID() } : chunk));
              const rows = [...renewed, ...added]
