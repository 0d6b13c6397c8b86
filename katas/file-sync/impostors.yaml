drops-the-remainder:
  stage: deduplicate
  test: cuts a file into chunks, with a shorter last one
  belief: Every chunk has the full size.
  edits:
    sync.ts:
      - find: start < file.length
        put: start + size <= file.length

uploads-repeats:
  stage: deduplicate
  test: uploads a repeated chunk once
  belief: The store’s response is enough to avoid duplicates.
  edits:
    sync.ts:
      - find: missing.delete(hash)
        put: missing.has(hash)

lists-each-hash-once:
  stage: deduplicate
  test: returns the hash of every chunk, in order
  belief: The list of hashes can be deduplicated too.
  edits:
    sync.ts:
      - find: return hashes;
        put: return [...new Set(hashes)];

one-request-per-chunk:
  stage: deduplicate
  test: checks all chunks in one request
  belief: Asking the store costs nothing.
  edits:
    sync.ts:
      - find: store.missing(hashes)
        put: hashes.flatMap((hash) => store.missing([hash]))

still-fixed:
  stage: boundaries
  test: changes only the chunks near an insertion
  belief: Any chunks within the limits will do.
  edits:
    sync.ts:
      - find: ' || (chunk.length >= min && isBoundary(hash))'
        put: ''

hash-per-read:
  stage: boundaries
  test: cuts in the same places however the file is read
  belief: Each read can be hashed by itself.
  edits:
    sync.ts:
      - find: for (const read of reads) {
        put: |-
          for (const read of reads) {
              hash = 0;

no-maximum:
  stage: boundaries
  test: cuts at max if the content has no boundary
  belief: A boundary always comes soon.
  edits:
    sync.ts:
      - find: 'chunk.length >= max || '
        put: ''

reads-everything-first:
  stage: boundaries
  test: yields chunks while it is still reading
  belief: The file fits in memory.
  edits:
    sync.ts:
      - find: const read of reads
        put: const read of [...reads]

last-writer-wins:
  stage: conflicts
  test: keeps both versions when both sides have changed a file
  belief: The device that syncs last has the newest version.
  edits:
    sync.ts:
      - find: conflicts.set(path, mine);
        put: merged.set(path, mine);

two-way-comparison:
  stage: conflicts
  test: applies a deletion from either side
  belief: A file that only the server has must be downloaded.
  edits:
    sync.ts:
      - find: '[...base.keys(), ...local.keys()]'
        put: local.keys()

deletion-wins:
  stage: conflicts
  test: keeps an edited file that the other side has deleted
  belief: A deleted file is no longer wanted.
  edits:
    sync.ts:
      - find: if (theirs === old) merged.delete
        put: merged.delete

one-name-for-copies:
  stage: conflicts
  test: never replaces another file with a conflicted copy
  belief: A file has at most one conflict.
  edits:
    sync.ts:
      - find: while (merged.has(copy))
        put: if (merged.has(copy))

deletes-by-prefix:
  stage: conflicts
  test: 'treats similar paths as different files'
  belief: A deleted path may be a folder, so everything that starts with it goes too.
  edits:
    sync.ts:
      - find: 'if (theirs === old) merged.delete(path);'
        put: 'if (theirs === old) for (const key of merged.keys()) if (key.startsWith(path)) merged.delete(key);'

copy-replaces-an-empty-file:
  stage: conflicts
  test: does not replace an empty file with a conflicted copy
  belief: A path is free if it has no content.
  edits:
    sync.ts:
      - find: merged.has(copy)
        put: copy === path || merged.get(copy)

checks-1000-chunks:
  stage: deduplicate
  test: uploads all of 1,200 new chunks
  belief: One batch of 1,000 hashes covers any file.
  edits:
    sync.ts:
      - find: store.missing(hashes)
        put: store.missing(hashes.slice(0, 1_000))
