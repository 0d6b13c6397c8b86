urls-and-hosts:
  title: A row for each URL, and a lease on each host
  about: The lesson’s tables. A dispatcher publishes the hosts that are due, and a fetcher leases each for one request. A cache of known URLs keeps most links away from the database.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }] }
    queue: { title: Fetchers, workers: 5, batch: 10, calls: [{ to: db }, { to: cache }, { to: web }] }
    queue-2: { title: Dispatcher, everyMs: 500, calls: [{ to: db }, { to: queue }] }
    cache: {}
    db:
      shards: 3
      cores: 2
      tables:
        urls:
          columns: { host: string, url: string, dueAt: number, isCounted: boolean, text: string? }
          partitionKey: [host]
          sortKey: [url]
          indexes: [{ columns: [host, dueAt] }]
        hosts:
          columns:
            {
              host: string,
              dueAt: number,
              freeAt: number,
              disallow: json,
              rulesExpireAt: number,
              pages: number,
            }
          partitionKey: [host]
          indexes: [{ columns: [dueAt] }]

document-per-host:
  title: One document for each host
  about: A host’s frontier, rules and lease are one row, so one read checks all the links to that host. Scheduled workers visit the hosts that are due, and put the texts in an object store.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }, { to: objects }] }
    queue: { workers: 2, everyMs: 500, calls: [{ to: db }, { to: objects }, { to: web }] }
    objects: {}
    db:
      cores: 4
      tables:
        sites:
          columns: { host: string, dueAt: number, site: json }
          partitionKey: [host]
          indexes: [{ columns: [dueAt] }]
