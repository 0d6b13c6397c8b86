# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design the best-seller lists of an online shop.

questions:
  ranking:
    ask: Which lists do we show, and over what period?
    answer: The top ten of each of five categories, by units sold, and each product’s own count. Sales never expire, and there are no refunds. Our scaled-down catalogue has 2,000 products, of which 1,500 are books.
    requirement: Show each category’s all-time top ten and each product’s count. Of 2,000 products, 1,500 are books.
    why: Counts that only grow are much simpler than a sliding window. But one category holds three quarters of the products.
  rates:
    ask: What is the ratio of reads to sales?
    answer: In each second, there are 150 sales, 600 requests for a list and 80 for a product’s count.
    requirement: There are 150 sales, 600 reads of a list and 80 reads of a count per second.
    why: Most requests ask for the same few lists, so the work for one list decides the cost.
  exact:
    ask: Do we need exact counts, or approximate ones?
    answer: 'Exact ones, because publishers compare them with what we pay them. And be careful: the checkout may send a sale again, up to an hour later.'
    requirement: Every sale counts exactly once, even if it is sent again an hour later.
    why: This rules out sampling and sketches. Even a plain counter is wrong as soon as a sale arrives twice.
  delay:
    ask: Should a sale change the lists immediately?
    answer: It may take 3 s, which stands for a minute in our scaled-down model.
    requirement: Counts and lists are at most 3 s out of date.
    why: The delay decides how much work must happen during a request. An hourly batch job would be too slow.
  skew:
    ask: How evenly are the sales spread over the products?
    answer: Not evenly at all. In a flash sale, one product sells about 300 times per second.
    requirement: In a flash sale, one product sells about 300 times per second.
    why: More shards spread different products over more servers, but do nothing for a single popular one.

  framework:
    ask: Should I compute the lists with Spark or with Flink?
    answer: Do you need either?
    why: This picks a framework before you know the volume of sales or how fresh a list must be.
  covers:
    ask: How large are the product photos in a list?
    answer: The page loads those from elsewhere. You return products and counts.
    why: The photos would dominate a bandwidth estimate, but for a service that you are not designing.
  payment:
    ask: Which payment providers do the sales come through?
    answer: Several, but the checkout deals with them. You hear of a sale when it is complete.
    why: A sale counts the same, however it was paid for.
  heap:
    ask: Is a heap fast enough to find the top products?
    answer: That depends on your design.
    why: You can work that out yourself once you know the number of products and the rate of reads.
  revenue:
    ask: How many registered customers does the shop have?
    answer: Millions, but most of them are not shopping right now.
    why: The number of accounts is a poor substitute for the numbers that you need, which are sales and reads per second.
  long-title:
    ask: Do we show the lists in several languages and currencies?
    answer: Yes, the page translates the titles and adds the prices. The ranking is the same everywhere.
    why: The language of the page changes neither the counts nor their order.

whiteboard:
  correct:
    ask: The shop shows 1,204 copies of a book that has sold 1,131. Each sale has an ID, and the checkout may send it again, even while the first request is running. Two shoppers can also buy the same book at the same moment. How do you record a sale?
    change: I have drawn a service and a database with a row for each product’s count. The shop is small, so a list sorts the rows of its category.
    approaches:
      id-with-count:
        say: One transaction inserts the sale’s ID under a unique key and increments the product’s count. A taken key means a repeat, so I acknowledge it and change nothing.
        tradeOff: The ID and the count commit together, and only one copy of a sale can insert its ID. In return, you store a row for every sale, and need a database with transactions.
        from: batched-stream
        parts:
          queue: null
          api: { calls: [{ to: db }] }
          db: &small
            tables:
              sales:
                { columns: { category: string, saleId: string }, partitionKey: [category], sortKey: [saleId] }
              totals:
                columns: &total { category: string, product: string, units: number }
                partitionKey: [category]
                sortKey: [product]
        handlers: &in-the-request
          - &sale-fields
            replace: recordSale(sale, { queue })
            with: recordSale({ saleId, category, product, quantity }, { db })
          - &one-transaction
            replace: &publish 'await queue.publish(sale, { group: sale.product });'
            with: |-
              await db.transaction(async (tx) => {
                if (await tx.sales.insert({ category, saleId }))
                  await tx.totals.increment({ category, product }, { units: quantity });
              });
      increment-only:
        say: I let the database add the quantity to the count with an atomic increment. The service reads nothing first, so simultaneous requests cannot race.
        tradeOff: An atomic increment loses no update, but it is not idempotent. A sale that is sent twice is added twice.
        fails: launch
        rule: never-twice
        from: batched-stream
        parts:
          queue: null
          api: { calls: [{ to: db }] }
          db:
            tables: { totals: { columns: *total, partitionKey: [category], sortKey: [product] } }
        handlers:
          - *sale-fields
          - {
              replace: *publish,
              with: 'await db.totals.increment({ category, product }, { units: quantity });',
            }
      check-then-count:
        say: I look up the sale’s ID with a strongly consistent read. If it is new, I open a transaction that upserts the ID and increments the count, and then I acknowledge.
        tradeOff: The lookup is outside the transaction. Two copies of a sale can both find the ID missing, and since an upsert rejects neither, both are counted.
        fails: launch
        rule: never-twice
        from: batched-stream
        parts: &no-queue { queue: null, api: { calls: [{ to: db }] }, db: *small }
        handlers:
          - *sale-fields
          - replace: *publish
            with: |-
              if (await db.sales.get({ category, saleId }, { consistency: 'strong' })) return;
              await db.transaction(async (tx) => {
                await tx.sales.put({ category, saleId });
                await tx.totals.increment({ category, product }, { units: quantity });
              });
      read-then-write:
        say: I insert the sale’s ID under a unique key, which makes the request idempotent. The copy that succeeds then reads the count and writes back the new total.
        tradeOff: The key stops a repeated sale, but not two different sales of one product. Both read the same count, and the second write overwrites the first.
        fails: launch
        rule: none-missing
        from: batched-stream
        parts: *no-queue
        handlers:
          - *sale-fields
          - replace: *publish
            with: |-
              if (!(await db.sales.insert({ category, saleId }))) return;
              const row = await db.totals.get({ category, product });
              await db.totals.put({ category, product, units: (row?.units ?? 0) + quantity });

  scale:
    ask: There are now 150 sales and 600 requests for a top ten per second, mostly for books. Sorting the 1,500 books takes the database 300 ms of CPU, and a write takes about 5 ms. A list may be 3 s old, 99 % of the requests must finish within 300 ms, and you have $1,500 a month. How do you serve the lists?
    approaches:
      index-by-count:
        say: I add an index on category and count, and accept that each sale updates it. A list is then a cheap query, so it goes to the database, with no cache.
        tradeOff: The index is already in order, so a list examines ten rows instead of 1,500, and is always current. Each sale writes an index entry too, and the database’s load still grows with the readers.
        from: batched-stream
        parts: { queue: null, api: { calls: [{ to: db }] } }
        handlers: *in-the-request
      precomputed-lists:
        say: Once a second, a job reads all the counts and stores each category’s top ten in one row, even if nothing has sold. A request for a list fetches that row.
        tradeOff: A sort happens once a second, however many shoppers there are, and a sale updates no index. But the lists lag behind the sales, and the job’s work grows with the catalogue.
        from: one-row-per-product
      sort-on-replicas:
        say: I send the lists to a read replica, so they do not compete with the sales. The query sorts by count with a limit of ten, which keeps the result small.
        tradeOff: A limit shortens the result, but the query still examines every book to find the best ten. At 360 lists of books per second, that needs over 100 cores.
        fails: normal
        from: sort-on-read
        parts: { queue: null, api: { calls: [{ to: db }] }, db: { primaryReads: false } }
        handlers: *in-the-request
      invalidated-cache:
        say: I cache each category’s list for 2 s, and a sale deletes that entry to keep it fresh. If the entry is missing, the request sorts and stores it.
        tradeOff: Over 100 book sales per second delete the entry, and refilling it takes 300 ms. Every request that misses meanwhile starts its own sort, and this stampede overloads the database.
        fails: normal
        from: sort-on-read
        parts:
          queue: null
          cache: {}
          api: { calls: [{ to: db }, { to: cache }] }
          db: { replicas: null, primaryReads: null }
        handlers:
          - replace: recordSale(sale, { queue })
            with: recordSale({ saleId, category, product, quantity }, { db, cache })
          - {
              replace: *publish,
              with: 'await queue.publish(sale, { group: sale.product }); await cache.delete(category);',
            }
          - *one-transaction
          - replace: bestSellers({ category }, { db }) {
            with: |-
              bestSellers({ category }, { db, cache }) {
                const cached = await cache.get(category);
                if (cached) return cached;
          - replace: return rows.map(({ product, units }) => ({ product, units }));
            with: |-
              const top = rows.map(({ product, units }) => ({ product, units }));
              await cache.set(category, top, { ttlMs: 2_000 });
              return top;

  survive:
    ask: In a flash sale, one product sells 300 times per second, and a write holds the lock of its row for at least 5 ms. Any of your processes can crash between two calls, and its work is then retried. The counts must stay exact, and at most 3 s old. What do you change?
    approaches:
      batched-stream:
        say: I put the sales on a queue, duplicates included. A worker takes up to 50 of one product, and commits their new IDs with a single increment of the count.
        tradeOff: The hot row gets fewer, larger writes, and a batch that is delivered again adds nothing. You pay for the queue, and the counts fall behind whenever its workers do.
      sharded-counters:
        say: I split each count over eight rows. A sale commits its ID with an increment of a random one. No index can sort the sums, so a job ranks them once a second.
        tradeOff: Eight rows have eight locks, and no sale waits in a queue. But no row holds the total, so reading a count takes a sum, and the job has to read the whole catalogue.
      queue-without-batches:
        say: I put the sales on a queue, so the checkout does not wait for the lock. A pool of workers runs the same transaction as before, with one sale in each.
        tradeOff: A queue moves the wait, but every sale still takes the same lock. The row accepts fewer than 200 writes per second, however many workers there are, so the backlog grows.
        fails: flash-sale
        rule: none-missing
      deduplicate-before-the-queue:
        say: The service inserts the sale’s ID, and queues the sale if the ID is new. With the duplicates removed, a worker adds up to 50 sales of a product in a single increment.
        tradeOff: The queue creates duplicates of its own. If a worker crashes after its increment, the batch is delivered and added again. A service that crashes between the insert and the queue loses the sale.
        fails: crashes
        rule: never-twice

  every-fault:
    ask: The table of sale IDs gains 13 million rows a day, and you never delete one. The checkout can repeat a sale at any time within an hour of the original, on a quiet night or in a flash sale. The counts must stay exact. How do you stop that table from growing without bound?
    approaches:
      expiring-ids:
        say: Each ID expires two hours after it is written, and I keep no other record of the sale. If a worker does not find an ID, it takes the sale for a new one, and counts it.
        tradeOff: Each ID outlives the last repeat by an hour, and the table holds about a million rows. But a sale that is replayed later than that, such as after a long outage of the workers, counts twice.
        from: batched-stream
        handlers:
          - replace: ({ category, saleId })));
            with: '({ category, saleId })), { ttlMs: 2 * 3_600_000 });'
      latest-ids:
        say: I keep the latest 1,000 IDs of each product in one row, which commits with the count. The oldest drops out when a new one arrives, so the size is fixed.
        tradeOff: The checkout’s promise is a time, and this limit is a number. In a flash sale, 1,000 IDs cover about three seconds, and a later repeat is counted again.
        fails: every-fault
        rule: never-twice
        from: batched-stream
        parts:
          db:
            tables:
              recentSales:
                columns: { category: string, product: string, ids: json }
                partitionKey: [category]
                sortKey: [product]
              totals: &indexed
                columns: *total
                partitionKey: [category]
                sortKey: [product]
                indexes: [{ columns: [category, units] }]
        handlers:
          - replace: 'const counted = await tx.sales.query({ category, saleId: { in: [...sales.keys()] } });'
            with: const counted = (await tx.recentSales.get({ category, product }))?.ids ?? [];
          - {
              replace: counted.some((row) => row.saleId === sale.saleId),
              with: counted.includes(sale.saleId),
            }
          - replace: await tx.sales.put(fresh.map(({ saleId }) => ({ category, saleId })));
            with: |-
              const ids = [...counted, ...fresh.map(({ saleId }) => saleId)].slice(-1_000);
              await tx.recentSales.put({ category, product, ids });
      daily-buckets:
        say: I bucket the IDs by day, and a worker checks and writes the current bucket. IDs expire after two days, far longer than any repeat can take.
        tradeOff: A sale at 23:59 and its repeat at 00:01 fall into different buckets. The ID is still stored, but the worker does not look in yesterday’s bucket, and counts the sale again.
        fails: every-fault
        rule: never-twice
        from: batched-stream
        parts:
          db:
            tables:
              sales:
                columns: { category: string, day: number, saleId: string }
                partitionKey: [category]
                sortKey: [day, saleId]
              totals: *indexed
        handlers:
          - replace: const counted = await tx.sales.query({ category,
            with: |-
              const day = Math.floor(Date.now() / 86_400_000);
              const counted = await tx.sales.query({ category, day,
          - replace: ({ category, saleId })));
            with: '({ category, day, saleId })), { ttlMs: 2 * 86_400_000 });'
