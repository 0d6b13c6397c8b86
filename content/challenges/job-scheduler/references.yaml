dispatcher:
  title: An index of due runs, and a dispatcher
  about: The lesson’s tables. Twice a second, a dispatcher ends the expired leases and announces the waiting runs that are due. It finds each kind through an index.
  parts:
    clients: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }] }
    queue: { everyMs: 500, calls: [{ to: db }, { to: workers }] }
    db:
      shards: 2
      tables:
        jobs:
          columns: { job: string, maxAttempts: number }
          partitionKey: [job]
        runs:
          columns:
            {
              job: string,
              due: number,
              status: string,
              notBefore: number,
              attempt: number,
              leaseUntil: number?,
              result: string?,
            }
          partitionKey: [job]
          sortKey: [due]
          indexes: [{ columns: [status, notBefore] }, { columns: [status, leaseUntil] }]

timers:
  title: A row for each job, and delayed messages
  about: Nothing is polled, and the table has no index. Every due time and every lease gets a delayed message, whose handler checks whether the job needs a worker.
  parts:
    clients: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: queue }] }
    queue: { workers: 3, batch: 20, tries: 20, calls: [{ to: db }, { to: workers }] }
    db:
      shards: 2
      tables:
        jobs:
          columns:
            {
              job: string,
              state: string,
              availableAt: number,
              attempt: number,
              maxAttempts: number,
              result: string?,
            }
          partitionKey: [job]

timers-on-one-shard:
  title: Delayed messages, with no spare capacity
  about: Without indexes or polling, one shard is just enough. There is one server, and the queue has one worker.
  from: timers
  tight: true
  parts:
    clients: { calls: [{ to: api }] }
    balancer: null
    api: { instances: 1 }
    queue: { workers: 1 }
    db: { shards: 1 }
