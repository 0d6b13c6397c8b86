unique-indexes:
  title: One table of rides, with unique indexes
  about: The lesson’s design. Unique indexes allow one active ride for each driver and rider, and a sweeper finds overdue rides. The cache has a sorted set of drivers for each cell, and a key for each position.
  parts:
    apps: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: cache }, { to: phones }] }
    queue: { everyMs: 500, calls: [{ to: db }, { to: cache }, { to: phones }] }
    cache: { nodes: 6 }
    db:
      cores: 4
      tables:
        rides:
          columns:
            {
              ride: string,
              x: number,
              y: number,
              state: string,
              version: number,
              activeRider: string?,
              activeDriver: string?,
              dueAt: number?,
              asked: json,
            }
          partitionKey: [ride]
          indexes:
            - { columns: [activeDriver], unique: true }
            - { columns: [activeRider], unique: true }
            - { columns: [dueAt] }

driver-leases:
  title: A lease for each driver, and transactions
  about: Rides are partitioned by rider and leases by driver, so the database can be sharded. A scheduled job makes all offers. A report is one write, to a list for its cell and its second.
  parts:
    apps: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: cache }] }
    queue: { everyMs: 500, calls: [{ to: db }, { to: cache }, { to: phones }] }
    cache: { nodes: 3 }
    db:
      shards: 2
      cores: 4
      tables:
        rides:
          columns:
            {
              rider: string,
              ride: string,
              x: number,
              y: number,
              dueAt: number?,
              asked: json,
              hasEnded: boolean,
            }
          partitionKey: [rider]
          sortKey: [ride]
          indexes: [{ columns: [dueAt] }]
        leases:
          columns: { driver: string, rider: string, ride: string, until: number }
          partitionKey: [driver]

small-machines:
  title: The leases, on the smallest machines
  about: One small database server and two cache nodes meet the objectives, but leave little room for a rush hour.
  from: driver-leases
  tight: true
  parts:
    cache: { nodes: 2 }
    db: { shards: 1, cores: 2 }
