two-rows:
  title: A row for each direction, in one transaction
  about: Each user’s rows are on one shard, so a list is one query. A transaction across the two shards writes both rows or neither.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }] }
    db:
      shards: 6
      tables:
        friends: { columns: { user: number, other: number }, partitionKey: [user], sortKey: [other] }

derived-lists:
  title: One row, and two lists that are derived from it
  about: The lesson’s data model. One row decides whether two users are friends, and workers copy its state to both users’ lists. An outbox takes the place of change data capture, and a table that of the graph servers.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }, { to: queue }] }
    queue: { workers: 6, everyMs: 1000, calls: [{ to: db }] }
    db:
      shards: 7
      tables:
        friendships:
          columns: { lowId: number, highId: number, createdAt: number }
          partitionKey: [lowId]
          sortKey: [highId]
        outbox:
          columns: { lowId: number, id: string, highId: number, createdAt: number }
          partitionKey: [lowId]
          sortKey: [id]
        lists: { columns: { user: number, friends: json }, partitionKey: [user] }

cached-lists:
  title: Two rows, and recent lists in memory
  about: A list may be 2 s out of date, so the service keeps it for that long and never invalidates it. Four shards then just suffice.
  from: two-rows
  tight: true
  parts:
    db: { shards: 4 }
