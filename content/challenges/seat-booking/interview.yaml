# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a system that sells concert tickets.

questions:
  seats:
    ask: Do fans choose their own seats, or do we assign the best available?
    answer: They choose. They look at the map of a section, which has 100 seats, and pick up to four in it. They get all of those or none, and no seat may be sold twice.
    requirement: An order gets all of its one to four seats in a section, or none. No seat is sold twice.
    why: Numbered seats cannot be sold from a single counter, and two orders can overlap in just one seat.
  rush:
    ask: What is the load when a big sale opens?
    answer: In our scaled-down model, fans load 1,200 seat maps, hold seats 160 times and check out 110 times per second. Nine in ten holds are for one stadium. The fans have passed a waiting room, so serve them all.
    requirement: There are 1,200 seat maps, 160 holds and 110 checkouts per second, and one event gets most holds.
    why: Nearly all the writes are for one event, which matters when you divide the data. Most requests, however, are reads.
  holds:
    ask: Should we keep seats for a fan who has not paid yet?
    answer: Yes, for 3 s, which stands for ten minutes. If the fan walks away, the seats go back on sale.
    requirement: A hold keeps its seats for 3 s, and an unpaid hold expires.
    why: A seat has a third state between free and sold, and that state can end while the fan is paying.
  payments:
    ask: Who takes the payment, and what can go wrong with it?
    answer: A third party. It may decline a card, take many seconds, or charge the card without your getting the response. A fan must end up with the seats and one charge, or with neither. You can refund a charge.
    requirement: An order ends with its seats and one charge, or with neither, even if the provider is slow or a response is lost.
    why: No transaction covers both the provider and your database, so a failure can leave a fan with a charge and no seats.
  map:
    ask: How accurate must the seat map be?
    answer: It may be 1.5 s out of date. A fan who picks a seat that has just gone is refused.
    requirement: A seat map is at most 1.5 s out of date.
    why: Looking and buying need different guarantees, and looking is by far the more frequent.

  locking:
    ask: Is the locking optimistic or pessimistic?
    answer: I am hoping that you will compare them.
    why: Locking is a means, and you choose it. The interviewer can tell you what fans are promised, and how many compete.
  drawing:
    ask: Do the sections differ in their layout of rows and aisles?
    answer: Yes, and the app has a drawing of each. You tell it which seat numbers are free.
    why: The drawing is a static file. Only the state of the seats involves your service.
  cards:
    ask: What share of the payments is by debit card?
    answer: About half. The provider has one API for all cards.
    why: You make the same call for every kind of card. What matters is how that call can fail.
  barcode:
    ask: How many tickets per second are scanned at the gates?
    answer: About 20, by the venue’s own system.
    why: That load comes months after the sale, and never reaches the system that sells the tickets.
  isolation:
    ask: Which isolation level do we need?
    answer: Tell me when you have written the transactions.
    why: The level depends on reads and writes that you have not designed yet.
  countdown:
    ask: Do fans see a countdown while they type in their card number?
    answer: The app can show one.
    why: A timer on the screen enforces nothing. Ask whether the seats are reserved, and for how long.

whiteboard:
  correct:
    ask: One fan asks for seats 11 and 12, and at the same moment another asks for 12 and 13. Each must get both seats for 3 s, or neither. How do you store the seats, and how does a hold take them?
    change: I supply a load balancer, a service and a checkout that calls the payment provider. Every hold is stored with its expiry time.
    approaches:
      seat-rows:
        say: I keep a row for each seat. A hold reads its rows and, if they are free, writes its order into them, in a serializable transaction that restarts after a conflict.
        tradeOff: Two holds conflict only if they share a seat. In return, you need a database with transactions, and a seat map reads 100 rows.
        parts: &small
          cdn: null
          queue: null
          fans: { calls: [{ to: balancer }] }
          db:
            shards: 1
            cores: 2
            tables: &by-event
              seats:
                columns: &seat { event: string, section: string, seat: number, order: string?, until: number }
                partitionKey: [event]
                sortKey: [section, seat]
        handlers: &no-pending
          - &no-put { replace: 'await tx.pending.put({ ...input, startedAt: Date.now() });', with: '' }
          - { replace: 'await db.pending.delete({ event, section, order });', with: '' }
      section-row:
        say: I keep a whole section in one row. A hold reads it, marks its seats if they are free, and writes it back on condition that its version is unchanged. Otherwise it starts again.
        tradeOff: One conditional write takes all the seats or none, so a key-value store is enough. But any two simultaneous holds in a section conflict, even for different seats.
        parts:
          cache: null
          queue: null
          api: { calls: [{ to: db }, { to: payments }] }
          db:
            shards: 1
            cores: 2
            tables:
              sections:
                columns: { event: string, section: string, claims: json, displaced: json, version: number }
                partitionKey: [event]
                sortKey: [section]
        handlers:
          - { replace: await cache.get(key), with: undefined }
          - { replace: 'await cache.set(key, free, { ttlMs: 1_000 });', with: '' }
          - { replace: await context.queue.publish(input);, with: '' }
      check-then-write:
        say: I keep a row for each seat. A hold checks its rows with a strongly consistent read and, if they are free, takes them all in a single batch write.
        tradeOff: A strongly consistent read is current when it runs, but it locks nothing. Two holds can both find a seat free before either writes, and both succeed.
        fails: presale
        rule: exclusive-hold
        parts: *small
        handlers: *no-pending
      seat-by-seat:
        say: I keep a row for each seat. A hold takes its rows in turn, each with an atomic compare-and-set, and returns a refusal as soon as one is taken. That rules out deadlocks.
        tradeOff: No seat is held twice, but the order as a whole is not atomic. A refused hold keeps the seats that it has already taken, and other fans cannot have them until it expires.
        fails: presale
        rule: free-seat
        parts: *small
        handlers: *no-pending

  scale:
    ask: A stadium with 50 sections goes on sale, and gets nine in ten of 160 holds and 110 checkouts per second. Fans load 1,200 seat maps per second, mostly of its best sections, and a map may be 1.5 s old. A database server has at most 4 cores, and a write takes 10 ms of CPU. How do you spread this load?
    approaches:
      sections-and-cdn:
        from: no-recovery
        say: I shard by event and section, so a stadium spans the shards. A CDN keeps each map for 1 s, and nothing invalidates it when a seat is taken.
        tradeOff: The stadium’s writes are spread out, each hold still commits on one shard, and few requests for maps reach the database. A fan will sometimes pick a seat that has just gone, and be refused.
        parts: &sharded
          db:
            tables: &by-section
              seats: &seats { columns: *seat, partitionKey: [event, section], sortKey: [seat] }
        handlers: *no-pending
      partitioned-by-event:
        say: I shard by event, so every transaction commits on one shard. A CDN keeps each map for 1 s, which takes most of the requests off the database.
        tradeOff: The CDN absorbs the maps, but the stadium is one partition. Its shard gets nine in ten holds and checkouts, however many shards you add.
        fails: normal
        parts: { queue: null, db: { tables: *by-event } }
        handlers: *no-pending
      live-seat-map:
        say: I shard by event and section, which spreads both reads and writes. A map is then one range query on one partition, so I serve it from its shard.
        tradeOff: Sharding separates the sections, but every map of the most popular section still comes from one shard, and overloads it.
        fails: normal
        parts: { cdn: null, queue: null, fans: { calls: [{ to: balancer }] }, db: { tables: *by-section } }
        handlers: *no-pending
      read-replicas:
        from: no-recovery
        say: I keep each event on one primary, which handles its holds and checkouts. Two read replicas serve the maps, since replication lag is well below 1.5 s.
        tradeOff: Replicas add capacity for reads, but none for writes. One primary still runs every transaction of the stadium, and each replica has to apply those writes too.
        fails: normal
        parts:
          cdn: null
          fans: { calls: [{ to: balancer }] }
          db: { shards: 1, replicas: 2, tables: *by-event }
        handlers: *no-pending

  survive:
    ask: A charge can take 7 s, which is longer than a hold, and its response can be lost. Your server can crash at any step, and not every fan tries again. How does a checkout end with the seats and one charge, or with neither?
    change: In each of these designs, the order’s ID is the idempotency key of its charge, and a seat is sold by removing the expiry of its hold.
    approaches:
      finish-pending:
        from: seat-rows
        say: I sell the seats and record a pending checkout, then charge. After 2 s without an outcome, a job sends the charge again, even if the first is still running. A decline frees the seats.
        tradeOff: The record commits with the seats, so it survives a crash, and the key makes the second call harmless. It costs two more writes per checkout, and the seats stay off sale for as long as the provider is down.
      cancel-pending:
        from: seat-rows
        say: I sell the seats and record a pending checkout, then charge. After 8 s without an outcome, longer than any charge takes, a job rolls the sale back. A decline frees the seats too.
        tradeOff: A checkout without an outcome may still have charged the card. The job frees the seats without asking the provider, so a fan has paid for nothing.
        fails: crashes
        rule: paid-once
        handlers:
          - { replace: Date.now() - 2_000, with: Date.now() - 8_000 }
          - replace: finish(row, context)
            with: 'finish(row, { db: context.db, payments: { charge: async () => null } })'
        parts: { queue: { calls: [{ to: db }] } }
      no-recovery:
        say: I sell the seats in a transaction before charging, so a slow charge cannot lose them. A decline frees them. Every step is idempotent, so the retry of a failed checkout completes it.
        tradeOff: A retry is safe, but nothing guarantees one. If the server crashes before the charge and the fan gives up, the seats stay sold and unpaid for ever.
        fails: crashes
        rule: paid-once
        parts: *sharded
        handlers: *no-pending
      saga-in-the-request:
        from: no-recovery
        say: The request runs a saga. It charges first, then sells the seats in a transaction if they still belong to the order. If another fan has taken one meanwhile, it compensates with a refund.
        tradeOff: The saga’s progress exists only in the request. If that request times out or crashes after the charge, and the fan gives up, nothing sells the seats or refunds the money.
        fails: crashes
        rule: paid-once
        parts: *sharded
        handlers:
          - *no-put
          - replace: const hasSeats =
            with: |-
              const payment = { card: input.card, euros: 50 * seats.length, idempotencyKey: order };
              const charge = await context.payments.charge(payment);
              if (charge === null) return 'declined';
              const hasSeats =
          - replace: "return hasSeats ? finish(input, context) : 'expired';"
            with: |-
              if (!hasSeats) await context.payments.refund({ charge });
              return hasSeats ? 'booked' : 'expired';

  every-fault:
    ask: The app repeats a hold with the same order ID, and the network can delay that copy for any length of time. Whatever has happened meanwhile, a fan who is told “these seats are yours” must have them. How do you handle the repeat?
    approaches:
      check-the-seats:
        from: seat-rows
        say: I keep no record of requests. If the order still has the seats, I answer yes and write nothing. Otherwise I treat the repeat as a new hold.
        tradeOff: The answer comes from the current state of the seats, and a repeat cannot undo a sale. But a very late copy can hold free seats for 3 s for a fan who has left.
      repeated-hold-rewrites:
        say: I make the hold an upsert. Unless another order has one of the seats, the transaction writes them all with this order and a fresh expiry.
        tradeOff: A copy that arrives after the checkout turns the sale back into a hold. That hold expires, and seats that have been paid for go on sale again.
        fails: every-fault
      replay-the-answer:
        from: seat-rows
        say: I use the order ID as an idempotency key. A successful hold stores it in the same transaction as the seats, and a repeat gets the original answer.
        tradeOff: Replaying an answer suits a permanent result, but a hold expires. A late repeat is told that it has seats that another order has taken since.
        fails: every-fault
        rule: exclusive-hold
        parts:
          db:
            tables:
              seats: *seats
              pending:
                columns:
                  {
                    event: string,
                    section: string,
                    order: string,
                    seats: json,
                    card: string,
                    startedAt: number,
                  }
                partitionKey: [event, section]
                sortKey: [order]
              holds:
                columns: { event: string, section: string, order: string }
                partitionKey: [event, section]
                sortKey: [order]
        handlers:
          - replace: const taken =
            with: |-
              if (await tx.holds.get({ event, section, order })) return true;
              const taken =
          - replace: 'Date.now() + 3_000 })));'
            with: 'Date.now() + 3_000 }))); await tx.holds.put({ event, section, order });'
      any-seat-proves-it:
        from: seat-rows
        say: A hold is atomic, so finding the order’s ID on any of its seats proves that it committed. I then answer yes and write nothing. Otherwise it is a new hold.
        tradeOff: Seats are taken together, but after the expiry they can be lost one at a time. The order’s ID remains on one seat while a rival holds the next.
        fails: every-fault
        rule: exclusive-hold
        handlers:
          - replace: const taken =
            with: |-
              if (rows.some((row) => row.order === order)) return true;
              const taken =
