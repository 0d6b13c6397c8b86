own-cell-only:
  belief: The nearest driver is in the rider’s own cell.
  scenario: small-town
  from: unique-indexes
  handlers:
    - { replace: '[-radius, 0, radius]', with: '[0]' }

check-then-reserve:
  belief: A driver who was free a moment ago can be given the offer.
  scenario: small-town
  rule: exclusive
  from: driver-leases
  handlers:
    - { replace: const offer = await db.transaction(, with: const offer = await Promise.resolve(db).then( }

only-drivers-are-unique:
  belief: The ride’s ID already stops a rider from ordering two cars.
  scenario: small-town
  rule: one-per-rider
  from: unique-indexes
  handlers:
    - { replace: 'activeRider: rider', with: 'activeRider: null' }

no-sweeper:
  belief: Every driver answers an offer.
  scenario: small-town
  rule: moves-on
  from: unique-indexes
  parts: { queue: null }

one-big-cell:
  belief: More cache nodes divide the load of one key for the whole city.
  scenario: normal
  from: unique-indexes
  parts: { cache: { nodes: 16 } }
  handlers:
    - { replace: '`cars:${Math.floor(x / radius)}:${Math.floor(y / radius)}`', with: "'cars'" }
    - { replace: '[-radius, 0, radius]', with: '[0]' }
    - { replace: 'max: 500', with: 'max: 5_000' }

durable-positions:
  belief: Positions are data like any other, so they belong in the database too.
  scenario: normal
  from: driver-leases
  parts:
    api: { calls: [{ to: db }, { to: db-2 }, { to: cache }] }
    db-2:
      shards: 3
      cores: 4
      tables:
        positions: { columns: { driver: string, x: number, y: number }, partitionKey: [driver] }
  handlers:
    - replace: 'y }, { cache }) {'
      with: 'y }, { cache, db2 }) { await db2.positions.put({ driver, x, y });'

assignments-in-the-cache:
  belief: The cache that knows where the drivers are can also say who is on a trip.
  scenario: machines-die
  rule: exclusive
  from: driver-leases
  handlers:
    - replace: if (lease && lease.until > Date.now()) continue;
      with: 'if (lease && (lease.until === forever ? await cache.get(driver) : lease.until > Date.now())) continue;'
    - { replace: 'driver }, { db }) {', with: 'driver }, { db, cache }) { await cache.set(driver, ride);' }

positions-never-expire:
  belief: A driver who stops working signs off.
  scenario: every-fault
  rule: nearest
  from: unique-indexes
  handlers:
    - { replace: 4_000, with: 50_000 }

end-frees-any-lease:
  belief: When a ride ends, its driver is free.
  scenario: every-fault
  rule: exclusive
  from: driver-leases
  handlers:
    - { replace: ', { if: { ride } }', with: '' }

first-end-frees-any-lease:
  belief: Only a repeated `end` can find its driver on another ride.
  scenario: every-fault
  rule: exclusive
  from: driver-leases
  handlers:
    - { replace: ', { if: { ride } }', with: '' }
    - { replace: 'if (driver)', with: 'if (driver && !row.hasEnded)' }

free-then-end:
  belief: The app repeats a failed `end`, so freeing the driver and ending the ride can be two writes.
  scenario: every-fault
  rule: moves-on
  from: driver-leases
  handlers:
    - replace: "db.transaction(async (tx) => {\n      const row"
      with: "Promise.resolve(db).then(async (tx) => {\n      const row"
    - replace: 'put({ ...row, dueAt: null, hasEnded: true })'
      with: 'update({ rider, ride }, { dueAt: null, hasEnded: true })'
    - { replace: if (row.asked.at(-1), with: if (row.hasEnded || row.asked.at(-1) }

first-page-of-rides:
  belief: The rides that one sweep leaves out get their turn in the next.
  scenario: every-fault
  rule: moves-on
  from: unique-indexes
  handlers:
    - { replace: '{ lte: Date.now() } }', with: "{ lte: Date.now() } }, { orderBy: 'ride', limit: 20 }" }

large-first-page:
  belief: A sweep that reads 100 rides reads them all.
  scenario: every-fault
  rule: moves-on
  from: driver-leases
  handlers:
    - replace: 'query({ dueAt: { lte: Date.now() } }'
      with: 'query({ dueAt: { lte: Date.now() } }, { limit: 100 }'

hash-buckets:
  belief: Any key that spreads the reports over the cache nodes will do.
  scenario: budget
  from: driver-leases
  handlers:
    - { replace: 'prepend(listOf(x, y)', with: 'prepend(listOf(radius * (hashString(driver) % 32), 0)' }
    - replace: steps.flatMap((east) => steps.map((north) => listOf(x + east, y + north, secondsAgo)))
      with: 'Array.from({ length: 32 }, (_, bucket) => listOf(radius * bucket, 0, secondsAgo))'

zero-is-missing:
  belief: A coordinate of 0 means that the phone has no position.
  scenario: every-fault
  rule: moves-on
  from: driver-leases
  handlers:
    - { replace: await cache.prepend, with: if (x && y) await cache.prepend }

short-memory:
  belief: No ride is ignored by more than ten drivers.
  scenario: every-fault
  from: driver-leases
  handlers:
    - { replace: '[...row.asked, driver]', with: '[...row.asked, driver].slice(-10)' }

small-cells:
  belief: No cell has more than 100 drivers.
  scenario: every-fault
  rule: nearest
  from: unique-indexes
  handlers:
    - { replace: 'max: 500', with: 'max: 100' }

one-missed-report:
  belief: A driver who misses one report is offline.
  scenario: every-fault
  rule: nearest
  from: unique-indexes
  handlers:
    - { replace: 4_000, with: 2_500 }

ended-rides-expire:
  belief: No request is repeated a day after its ride has ended.
  scenario: every-fault
  rule: one-per-rider
  from: driver-leases
  handlers:
    - { replace: 'hasEnded: true }', with: 'hasEnded: true }, { ttlMs: 86_400_000 }' }
