sharded-cache:
  title: A sharded cache, and a list of removed URLs
  about: Four nodes share the answers. Each instance reloads the recent removals once a second, and filters them out of every answer.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: cache, timeoutMs: 30 }, { to: db }, { to: index }] }
    cache: { nodes: 4 }
    db:
      cores: 2
      tables:
        removals: { columns: { url: string }, partitionKey: [url] }

durable-answers:
  title: Answers in a database, validated on each hit
  about: A table is the key-value store. A hit looks up its URLs among the removals, and asks the index again if it finds one.
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }, { to: index }] }
    db:
      cores: 8
      tables:
        answers:
          { columns: { query: string, page: number, answer: json }, partitionKey: [query], sortKey: [page] }
        removals: { columns: { url: string }, partitionKey: [url] }

three-nodes:
  title: The sharded cache on three nodes
  about: Without one of three nodes, the index gets about 93 queries per second. That is within its quota, but leaves almost no headroom.
  from: sharded-cache
  tight: true
  parts:
    cache: { nodes: 3 }
