seat-rows:
  title: A row for each seat, and transactions
  about: A transaction takes all the seats or none. Checkout secures the seats before it charges, and a scheduled job finishes what a crash has left. A CDN serves the seat maps.
  parts:
    fans: { calls: [{ to: cdn }] }
    cdn: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: payments }] }
    queue: { everyMs: 1000, calls: [{ to: db }, { to: payments }] }
    db:
      shards: 3
      cores: 4
      tables:
        seats:
          columns: { event: string, section: string, seat: number, order: string?, until: number }
          partitionKey: [event, section]
          sortKey: [seat]
        pending:
          columns:
            { event: string, section: string, order: string, seats: json, card: string, startedAt: number }
          partitionKey: [event, section]
          sortKey: [order]

section-row:
  title: A row for each section, and conditional writes
  about: One conditional write on the row’s version takes all the seats or none. Checkout charges first and refunds if the seats have gone, and a queue repeats each purchase in case of a crash. A cache serves the seat maps.
  parts:
    fans: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: cache }, { to: queue }, { to: payments }] }
    cache: {}
    queue:
      { workers: 4, batch: 50, tries: 10, calls: [{ to: db }, { to: payments, timeoutMs: 600, tries: 3 }] }
    db:
      shards: 3
      cores: 4
      tables:
        sections:
          columns: { event: string, section: string, claims: json, displaced: json, version: number }
          partitionKey: [event, section]

two-shards:
  title: A row for each seat, on two shards
  about: The first design with one shard fewer. It meets the objectives, but has little room for more fans.
  from: seat-rows
  tight: true
  parts:
    db: { shards: 2 }
