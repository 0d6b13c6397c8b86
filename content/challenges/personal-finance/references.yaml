sum-on-read:
  title: Rows that never change, summed on read
  about: An import only adds rows, keyed by the bank's IDs, and the user's choices have a table of their own. Imports can repeat and arrive in any order, so nothing needs a database transaction.
  parts:
    users: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: queue }] }
    queue: { workers: 80, tries: 10, retryDelayMs: 200, calls: [{ to: bank, timeoutMs: 1500 }, { to: db }] }
    db:
      cores: 4
      shards: 6
      tables:
        transactions:
          columns:
            { user: string, date: string, id: string, cents: number, category: string, replaces: string? }
          partitionKey: [user]
          sortKey: [date, id]
        overrides:
          columns: { user: string, date: string, id: string, chosenAt: number, category: string }
          partitionKey: [user]
          sortKey: [date, id, chosenAt]

stored-totals:
  title: Totals recomputed by each import
  about: One database transaction on the user's shard stores the new rows, the month's totals and the statement's version. Reading the totals takes one row.
  parts:
    users: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: queue }] }
    queue: { workers: 90, tries: 10, retryDelayMs: 200, calls: [{ to: bank, timeoutMs: 1500 }, { to: db }] }
    db:
      cores: 4
      shards: 8
      tables:
        accounts:
          columns: { user: string, account: string, version: number }
          partitionKey: [user]
          sortKey: [account]
        transactions:
          columns:
            { user: string, date: string, id: string, cents: number, category: string, override: string? }
          partitionKey: [user]
          sortKey: [date, id]
        months:
          columns: { user: string, month: string, totals: json }
          partitionKey: [user]
          sortKey: [month]

fewer-machines:
  title: Summed on read, on fewer machines
  about: The first design with five shards and 65 workers. It meets the objectives, but has no room for more users.
  from: sum-on-read
  tight: true
  parts:
    queue: { workers: 65 }
    db: { shards: 5 }
