one-table:
  title: One table, and a task for each video
  about: The videos of a channel share a partition, and an ID names its channel. The object store announces each original to the queue, and one worker makes all three renditions, for up to two videos at once. The CDN also caches the responses of `watch` and `list`.
  parts:
    users:
      {
        calls:
          [
            { to: cdn, only: [list, watch, download] },
            { to: balancer, only: [create, complete] },
            { to: objects, only: [upload] },
          ],
      }
    cdn: { calls: [{ to: balancer }, { to: objects-2 }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: objects }, { to: objects-2 }] }
    objects: { calls: [{ to: queue }] }
    objects-2: {}
    queue:
      workers: 8
      batch: 2
      tries: 12
      retryDelayMs: 100
      calls: [{ to: db }, { to: objects }, { to: objects-2 }, { to: encoder }]
    db:
      cores: 4
      tables:
        videos:
          columns: { channel: string, id: string, title: string, state: string, createdAt: number }
          partitionKey: [channel]
          sortKey: [id]
          indexes: [{ columns: [channel, state, createdAt] }]

task-per-rendition:
  title: A table for each query, and a task for each rendition
  about: '`complete` publishes three tasks. Each worker records its rendition, and one that finds all three adds the video to a table of listings. A cache holds the titles of playable videos.'
  parts:
    users: { calls: [{ to: balancer }, { to: cdn, only: [download] }, { to: objects, only: [upload] }] }
    cdn: { calls: [{ to: objects }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: cache }, { to: objects }, { to: queue }] }
    objects: {}
    cache: {}
    queue:
      workers: 26
      tries: 12
      retryDelayMs: 100
      calls: [{ to: db }, { to: objects }, { to: encoder }]
    db:
      cores: 8
      tables:
        videos:
          columns: { id: string, channel: string, title: string, createdAt: number, isReady: boolean }
          partitionKey: [id]
        renditions:
          columns: { id: string, quality: string }
          partitionKey: [id]
          sortKey: [quality]
        listings:
          columns: { channel: string, createdAt: number, id: string, title: string }
          partitionKey: [channel]
          sortKey: [createdAt, id]

three-workers:
  title: One table, with no spare capacity
  about: The first design with three workers and a smaller database. The workers barely keep up with the uploads.
  from: one-table
  tight: true
  parts: { db: { cores: 2 }, queue: { workers: 3 } }
