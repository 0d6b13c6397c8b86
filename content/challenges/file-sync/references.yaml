mark-and-sweep:
  title: A log of versions, and mark and sweep
  about: The lesson’s data model. The collector lists the chunks in use, and marks each other chunk as `deleting` unless a request has used it in the last week. It then deletes the object, and finally the row.
  parts:
    devices: &devices { calls: [{ to: api }, { to: objects, only: [upload, download] }] }
    api: { calls: [{ to: db }, { to: objects }] }
    objects: {}
    db:
      shards: 3
      tables:
        folders: { columns: { folder: string, lastSeq: number }, partitionKey: [folder] }
        files:
          columns: { folder: string, file: string, version: number }
          partitionKey: [folder]
          sortKey: [file]
        versions:
          columns:
            { folder: string, seq: number, file: string, version: number, hashes: json, commitId: string }
          partitionKey: [folder]
          sortKey: [seq]
          indexes: [{ columns: [folder, commitId], unique: true }, { columns: [folder, file, version] }]
        chunks:
          columns: { folder: string, hash: string, generation: string, state: string, lastUsed: number }
          partitionKey: [folder]
          sortKey: [hash]

reference-counts:
  title: Current versions only, and reference counts
  about: Each commit updates the number of files that use each chunk. The collector moves the key of an unused chunk to a table of objects to delete, so a device can upload that chunk again at once.
  parts:
    devices: *devices
    api: { calls: [{ to: db }, { to: objects }] }
    objects: {}
    db:
      shards: 3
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
        trash: { columns: { folder: string, key: string }, partitionKey: [folder], sortKey: [key] }

two-shards:
  title: Reference counts, with no spare capacity
  about: The second design on two shards. It meets the objectives at today’s traffic.
  from: reference-counts
  tight: true
  parts: { db: { shards: 2 } }
