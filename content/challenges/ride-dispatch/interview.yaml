# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design the service that finds a driver for a ride.

questions:
  fleet:
    ask: How many drivers and rides are there?
    answer: Take one city, 20 km across. Its 1,200 drivers each report a position every 2 s, and riders request 8 rides per second.
    requirement: There are 600 position reports and 8 ride requests per second.
    why: There are 75 position reports for every ride, so most of the load comes from drivers who are merely moving.
  matching:
    ask: Which driver should get a ride?
    answer: The nearest free one within 1,000 m, in a straight line, who has reported in the last 4 s. Being 50 m off is fine.
    requirement: A ride is offered to the nearest free driver within 1,000 m who is still online.
    why: The radius bounds how much of the map a search must read. Straight lines mean that you need no route planner.
  ignored:
    ask: Does a driver have to take the ride?
    answer: No. In our scaled-down model, an offer expires after 2 s. Offer the ride to the next driver within 3 s, and go on until someone accepts or the rider cancels.
    requirement: An offer expires after 2 s, and the search continues until the ride is accepted or ends.
    why: The search outlives the request that started it, and must continue even if that request’s server has died.
  exclusive:
    ask: Can a driver have several offers at the same time?
    answer: No. A driver has one offer or one ride, and a ride is offered to one driver at a time. A rider cannot have two rides either.
    requirement: A driver has at most one offer or ride, and a rider at most one ride.
    why: Two riders on one street will find the same nearest driver at the same moment.
  durability:
    ask: Is there any data that we can afford to lose in a crash?
    answer: Positions, because new ones arrive in seconds, and an open offer. Never lose a ride, or who is driving it.
    requirement: Positions and open offers may be lost, but rides and their assignments may not.
    why: Giving all data the strongest guarantee would make the most frequent write an expensive one.

  index:
    ask: Is the map indexed with geohashes or with a quadtree?
    answer: It is not indexed at all until you design it.
    why: The index is what you are being asked for. The search radius and the rate of updates would let you choose one.
  gps:
    ask: How accurate is the GPS position that a phone reports?
    answer: Good enough. The phone filters the signal, and you can take its position as exact.
    why: You cannot improve a position after it has been sent. What affects your service is how often the reports arrive.
  commission:
    ask: Do we have to calculate fares and pay the drivers?
    answer: No. Billing is another team’s system.
    why: Fares are settled after the trip, when dispatch has finished its work. You could have stated that as an assumption.
  poles:
    ask: Do distances have to allow for the curvature of the Earth?
    answer: No. Treat the city as flat.
    why: The formula for a distance changes no component. Ask how far away a driver may be, which decides how much a search reads.
  tiles:
    ask: How much map data do the apps download?
    answer: Several MB for each trip, directly from a vendor.
    why: It is a large number, but that traffic never passes through dispatch, which works with coordinates.
  cell-size:
    ask: How large is a cell of the grid?
    answer: If you use a grid, you choose its cells.
    why: The size is a parameter of your solution. It follows from how far away a driver may be.

whiteboard:
  correct:
    ask: Ann and Ben request rides on the same street at the same moment, and the same driver is nearest to both. An offer lasts 2 s, and a driver may have only one offer or ride at a time. How do you reserve the driver?
    change: I supply a service, a table of the drivers’ positions, and a job that looks for a driver for each ride that is still waiting. Nobody can have two rides at once.
    approaches:
      driver-leases:
        say: I keep a lease row for each driver. One serializable transaction reads it and, if it is absent or expired, writes a lease of 2 s and updates the ride. The offer goes out afterwards.
        tradeOff: Both rides use the same lease row, so one transaction restarts and takes the next driver. An ignored offer frees its driver without a write, but offering, accepting and ending each need a transaction.
        parts: &town
          cache: null
          api: &town-api { calls: [{ to: db }] }
          queue: &town-queue { calls: [{ to: db }, { to: phones }] }
          db:
            shards: 1
            tables:
              rides: &rides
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
              leases: &leases
                columns: { driver: string, rider: string, ride: string, until: number }
                partitionKey: [driver]
              positions: &positions
                columns: { driver: string, x: number, y: number, at: number }
                partitionKey: [driver]
        handlers: &positions-in-rows
          - &report-to-db { replace: 'y }, { cache }) {', with: 'y }, { db }) {' }
          - replace: &prepend 'await cache.prepend(listOf(x, y), { driver, x, y }, { max: 500, ttlMs: 5_000 });'
            with: &put-position 'await db.positions.put({ driver, x, y, at: Date.now() });'
          - &search-in-db { replace: 'driversNear(pickup, cache)', with: 'driversNear(pickup, db)' }
          - &db-parameter { replace: "cache: QueueContext['cache']", with: "db: QueueContext['db']" }
          - &no-cache { replace: '{ db, cache, phones }', with: '{ db, phones }' }
          - replace: await cache.getMany(keys)
            with: '[await db.positions.query({ at: { gt: Date.now() - 4_000 } })]'
      unique-indexes:
        say: I write the driver into the ride’s row, in a column with a unique index. The database rejects the second write, so that ride tries the next driver.
        tradeOff: The reservation is one conditional write, so a ride and its driver cannot disagree. But the index must see all rides, so this table cannot be sharded, and an ignored offer needs a write to free its driver.
        parts:
          cache: null
          api: &offering-api { calls: [{ to: db }, { to: phones }] }
          queue: *town-queue
          db:
            tables:
              rides:
                columns:
                  &ride-with-driver {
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
              positions: *positions
        handlers: &one-table-positions-in-rows
          - *report-to-db
          - replace: 'await cache.set(`driver:${driver}`, { driver, x, y }, { ttlMs: 60_000 });'
            with: *put-position
          - replace: 'await cache.sortedAdd(cellOf(x, y), { member: driver, score: Date.now() }, { max: 500 });'
            with: ''
          - { replace: 'driversNear(row, cache)', with: 'driversNear(row, db)' }
          - { replace: "cache: Context['cache']", with: "db: Context['db']" }
          - *no-cache
          - { replace: 'await Promise.all(cells.map((cell) => cache.sortedRange(cell)))', with: '[]' }
          - replace: await cache.getMany([...keys])
            with: 'await db.positions.query({ at: { gt: Date.now() - onlineMs } })'
      check-then-reserve:
        say: I keep a lease row for each driver, and read it from the primary, to avoid stale data. If the driver is free, I write a lease of 2 s, update the ride and send the offer.
        tradeOff: The read is current, but it locks nothing. Both rides find the driver free before either writes the lease, and the driver gets two offers.
        fails: small-town
        rule: exclusive
        parts: *town
        handlers: *positions-in-rows
      version-on-the-ride:
        from: unique-indexes
        say: I query the rides for busy drivers, and write a free one into the ride’s row. That write uses optimistic locking on the row’s version, so the loser of a race changes nothing.
        tradeOff: The version stops two dispatchers from changing one ride. But Ann and Ben have different rows, so both writes succeed with the same driver. This anomaly is called write skew.
        fails: small-town
        rule: exclusive
        parts:
          cache: null
          api: *offering-api
          queue: *town-queue
          db:
            tables:
              rides:
                columns: *ride-with-driver
                partitionKey: [ride]
                indexes:
                  - { columns: [activeDriver] }
                  - { columns: [activeRider], unique: true }
                  - { columns: [dueAt] }
              positions: *positions
        handlers: *one-table-positions-in-rows

  scale:
    ask: Across a city 20 km wide, 1,200 drivers send 600 positions per second, and 8 rides per second each need the nearest driver within 1,000 m. In our model, a database write takes 40 ms of CPU, a cache call takes 2 ms of a node’s one core, and cache traffic costs $1 per GB. You have $1,500 a month. Where do the positions go?
    approaches:
      grid-in-cache:
        from: driver-leases
        say: Positions go to a cache and nowhere else, in a list for each 1 km cell and each second. A driver may be in a neighbouring cell, so a search reads five lists from each of nine cells.
        tradeOff: The cells spread the writes over the nodes, and a search reads only its neighbourhood. A node that crashes loses its positions, but the drivers report again within 2 s.
      hash-buckets:
        say: I hash the drivers into 32 buckets in a cache, so a crowded district makes no hot key. A search fetches the buckets’ recent positions in one batch, and sorts by distance.
        tradeOff: The writes are spread evenly, but a bucket says nothing about location. Every search reads the whole city, and that traffic costs more than the budget.
        fails: budget
      one-sorted-set:
        from: driver-leases
        say: A cache cluster holds a key for each driver’s position, and one sorted set of who is online. A report updates both, and a search filters the set’s drivers by distance.
        tradeOff: A key lives on one node, however many nodes you add. Updating the set 600 times per second takes 1.2 s of CPU per second, so that node falls behind.
        fails: normal
        parts: { cache: { nodes: 8 } }
        handlers:
          - replace: *prepend
            with: |-
              await cache.set(driver, { driver, x, y }, { ttlMs: 60_000 });
              await cache.sortedAdd('online', { member: driver, score: Date.now() }, { max: 5_000 });
          - replace: const lists = await cache.getMany(keys);
            with: |-
              const online = ((await cache.sortedRange('online')) ?? []).filter(({ score }) => score > Date.now() - 4_000);
              const lists = await cache.getMany(online.map(({ member }) => member));
      grid-in-database:
        from: driver-leases
        say: Each driver has a row in the database, sharded by driver to spread the writes. I index the rows by their 1 km cell, and a search queries nine cells.
        tradeOff: A search examines few rows, but 600 writes per second need 24 cores before any index is updated. The budget does not buy enough shards, and durability is wasted on a position that is replaced 2 s later.
        fails: normal
        parts:
          cache: null
          api: *town-api
          queue: *town-queue
          db:
            shards: 4
            tables:
              rides: *rides
              leases: *leases
              positions:
                columns: { driver: string, cell: string, x: number, y: number, at: number }
                partitionKey: [driver]
                indexes: [{ columns: [cell] }]
        handlers:
          - *report-to-db
          - {
              replace: *prepend,
              with: 'await db.positions.put({ driver, cell: listOf(x, y), x, y, at: Date.now() });',
            }
          - *search-in-db
          - *db-parameter
          - *no-cache
          - { replace: ':${second}', with: '' }
          - { replace: '[4, 3, 2, 1, 0]', with: '[0]' }
          - replace: await cache.getMany(keys)
            with: '[await db.positions.query({ cell: { in: keys }, at: { gt: Date.now() - 4_000 } })]'

  survive:
    ask: Any process can crash between two calls, a server can die for good, and the cache can lose its entries. The database loses nothing. You may lose an open offer, but a driver on a trip must get no other, and a waiting ride must move on within 10 s. Where do you keep offers, trips and deadlines?
    approaches:
      all-in-rows:
        from: driver-leases
        say: Offers and trips are lease rows, and a ride’s deadline is a column. A job polls the database for overdue rides twice a second, so no server has to remember a search.
        tradeOff: One query finds every ride whose offer was ignored or whose dispatcher crashed. In return, the job queries even when nothing is due, and a ride can wait 500 ms for the next run.
      deadlines-in-the-cache:
        from: driver-leases
        say: Offers and trips are lease rows. Deadlines go into a sorted set in the cache, from which a job takes the overdue rides. It removes one when it is accepted or ends.
        tradeOff: The job survives a crash, but its list of work is in the cache. When the cache restarts, the waiting rides are still in the database, and nothing looks for them there.
        fails: machines-die
        rule: moves-on
        handlers:
          - replace: 'async request({ ride, rider, x, y }, { db }) {'
            with: |-
              async request(pickup, context) {
                const isGranted = await this.store(pickup, context);
                if (isGranted) await context.cache.sortedAdd('due', { member: JSON.stringify(pickup), score: Date.now() });
                return isGranted;
              },
              async store({ ride, rider, x, y }, { db }) {
          - replace: 'await context.db.rides.query({ dueAt: { lte: Date.now() } })'
            with: "((await context.cache.sortedRange('due')) ?? []).filter(({ score }) => score <= Date.now())"
          - replace: (row) => dispatch(row, context)
            with: |-
              async ({ member }) => {
                const pickup = JSON.parse(member);
                await dispatch(pickup, context);
                const { dueAt } = await context.db.rides.get({ rider: pickup.rider, ride: pickup.ride });
                if (dueAt === null) await context.cache.sortedRemove('due', member);
                else await context.cache.sortedAdd('due', { member, score: dueAt });
              }
      assignments-in-the-cache:
        say: Offers and deadlines are in rows, which a job polls. To tell if a driver is still on a trip, a search checks a key in the cache, beside the positions. It has no TTL.
        tradeOff: Positions return with the next reports, but nothing writes a trip’s key again. After the cache restarts, drivers with passengers look free and get new offers.
        fails: machines-die
        rule: exclusive
      claim-clears-the-deadline:
        from: driver-leases
        say: Offers, trips and deadlines are in rows. A job claims an overdue ride by clearing its deadline, so no other worker takes it. It then searches, and sets the next one.
        tradeOff: The claim never expires. If the job crashes before it sets the next deadline, the ride is no longer overdue, and no later run finds it.
        fails: machines-die
        rule: moves-on
        handlers:
          - replace: const nearby = await driversNear(pickup, cache);
            with: |-
              const isDue = { dueAt: { lte: Date.now() } };
              if (!(await db.rides.update({ rider, ride }, { dueAt: forever }, { if: isDue }))) return;
              const nearby = await driversNear(pickup, cache);
          - { replace: 'ride, dueAt: { lte: Date.now() } }', with: 'ride, dueAt: forever }' }
          - replace: if (offer) await phones.offer(offer);
            with: |-
              if (offer) await phones.offer(offer);
              else await db.rides.update({ rider, ride }, { dueAt: Date.now() }, { if: { dueAt: forever } });

  every-fault:
    ask: A rider can cancel at any moment, whether the ride is waiting, on offer or accepted. The app repeats a request or a cancellation until it is answered, and any copy or call can be delayed. The rider and the driver must both end up free, and no other ride may be affected. What does a cancellation write?
    approaches:
      release-own-lease:
        from: driver-leases
        say: One transaction marks the ride as ended, and deletes its last driver’s lease if that names this ride. A repeat does it all again, and the ride’s row stays for good.
        tradeOff: The condition spares a driver who has moved on to another ride, and the ended row stops a late request from starting this one again. The transaction can span two shards, and the table keeps growing.
      first-end-frees-any-lease:
        say: One transaction marks the ride as ended, and deletes its last driver’s lease. If the ride has already ended, I leave the lease alone, so a repeat is harmless.
        tradeOff: A repeat is harmless, but the first cancellation is not. The last driver may have ignored this ride and taken another, whose lease is then deleted. That driver gets an offer during a trip.
        fails: every-fault
        rule: exclusive
      delete-the-ride:
        from: driver-leases
        say: One transaction deletes the ride, and its last driver’s lease if that names this ride. A repeat finds no row and does nothing, and the table holds only active rides.
        tradeOff: The row was also the record that this request had been handled. A delayed copy of the request now looks new, so the cancelled ride starts again and blocks its rider’s next one.
        fails: every-fault
        rule: one-per-rider
        handlers:
          - replace: const driver = row.asked.at(-1);
            with: if (!row) return; const driver = row.asked.at(-1);
          - { replace: 'if (row.asked.at(-1) !== driver)', with: 'if (row?.asked.at(-1) !== driver)' }
          - replace: 'tx.rides.put({ ...row, dueAt: null, hasEnded: true })'
            with: tx.rides.delete({ rider, ride })
