index-and-archive:
  title: A queue, an index, counters and an archive
  about: The lesson’s design. A worker writes each batch to an index that keeps it for a week, to counters for each minute, and to object storage.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: queue }, { to: db }, { to: objects }] }
    queue: { workers: 1, batch: 20, tries: 20, calls: [{ to: db }, { to: objects }] }
    objects: {}
    db:
      cores: 2
      tables:
        lines:
          columns: { traceId: string, host: string, file: string, offset: number, time: number, text: string }
          partitionKey: [traceId]
          sortKey: [host, file, offset]
        counted:
          columns: { host: string, file: string, offset: number }
          partitionKey: [host, file]
          sortKey: [offset]
        counts:
          columns: { service: string, minute: number, errors: number }
          partitionKey: [service]
          sortKey: [minute]
        chunks:
          columns: { service: string, hour: number, key: string }
          partitionKey: [service, hour]
          sortKey: [key]

objects-first:
  title: Every batch is an object, and the database only points to it
  about: The object store is both the buffer and the only copy of the text. A worker indexes each new object, and reads remove the duplicates.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: objects }, { to: db }] }
    objects: { calls: [{ to: queue }] }
    queue: { workers: 1, batch: 20, tries: 20, calls: [{ to: objects }, { to: db }] }
    db:
      cores: 2
      tables:
        traces: { columns: { traceId: string, key: string }, partitionKey: [traceId], sortKey: [key] }
        minutes:
          columns: { service: string, minute: number, key: string, errorOffsets: json }
          partitionKey: [service]
          sortKey: [minute, key]
