# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design an app that shows people where their money goes.

questions:
  usage:
    ask: What do users look at, and how often?
    answer: A month’s spending by category, 200 times per second. They also ask for 140 syncs per second. Each user has two accounts, and usually 10 to 20 transactions a month.
    requirement: There are 200 reads of monthly totals and 140 syncs per second. A user has 10 to 20 transactions a month.
    why: Syncs are almost as frequent as reads, and each does more work. Treating this as a read-heavy system would miss the bottleneck.
  source:
    ask: Where do the transactions come from?
    answer: You fetch statements from the bank. A call takes about 300 ms, sometimes much longer, and the bank has outages. It does not let you keep polling accounts that nobody has asked about.
    requirement: The bank is slow, has outages, and limits calls that no user has asked for.
    why: You control neither the bank’s latency nor its availability. Any request that waits for the bank inherits both.
  freshness:
    ask: Should the totals be up to date as soon as a sync returns?
    answer: No. Accept the sync within 400 ms, and have the totals right 3 s later, or 15 s if something fails. But never forget a sync that you have accepted.
    requirement: An accepted sync shows in the totals within 3 s, or 15 s after a failure.
    why: This says how much must happen during the request, and what you still owe the user after a crash.
  repeats:
    ask: Can the bank report a purchase more than once?
    answer: Yes. Each statement covers a week, so they overlap. A pending purchase is also replaced by a posted one, with a new ID and perhaps a tip. It must never count twice.
    requirement: A purchase counts once, although statements overlap and pending transactions are replaced.
    why: Adding up whatever arrives gives wrong totals, and even a new ID does not mean a new purchase.
  categories:
    ask: Who decides on a purchase’s category?
    answer: The bank guesses, and the user can change it to anything. No later import may undo that change.
    requirement: Users can change a category, and imports never undo the change.
    why: You need no classifier. But a transaction now has two writers, and one can overwrite the other.

  spending:
    ask: How much money passes through the accounts in a month?
    answer: Perhaps €1,500 for each user.
    why: A large amount takes as much space as a small one. The load depends on the number of transactions.
  pie-chart:
    ask: Which kinds of chart does the app have to show?
    answer: A pie chart and a bar chart, which it draws itself.
    why: The service returns the same totals, however the app draws them.
  precompute:
    ask: Are the totals precomputed, or added up on each read?
    answer: Either, if it is correct and fast enough.
    why: This is a trade-off for you to make, from the rates of reads and writes and the number of transactions.
  bank-database:
    ask: Does the bank’s API use REST, or an older protocol?
    answer: REST, and there is a client library.
    why: A library hides the protocol. You depend on how the API behaves, such as its latency and its outages.
  money-type:
    ask: Should we store amounts as integer cents?
    answer: Of course.
    why: It is a sound choice that needs no permission. State it when you write the schema.
  services:
    ask: Do importing and reporting have to be separate microservices?
    answer: Divide it as you see fit.
    why: Service boundaries are part of your answer. They depend on loads and failures that this question does not reveal.

whiteboard:
  correct:
    ask: A statement covers a week, so statements overlap, and an older one can arrive after a newer one. A pending purchase is later replaced by a posted one, which has a new ID and names the old one. Users can change a posted purchase’s category. How do you store purchases so that each counts once, in the category that the user chose?
    change: I supply a service and a database. For now, a sync fetches the statement and imports it while the user waits.
    approaches:
      sum-on-read:
        say: I add rows under the bank’s IDs, and never change or delete them. Users’ categories have their own table. Each read adds up the month, skipping rows that have been replaced.
        tradeOff: Imports can repeat and arrive in any order, without a database transaction. In return, each read makes two queries and adds up a month of rows.
        parts: &no-queue
          queue: null
          api: &importing-api { calls: [{ to: db }, { to: bank }] }
          db: { shards: 1 }
        handlers: &import-in-request
          - &whole-context { replace: '{ user, account }, { queue })', with: '{ user, account }, context)' }
          - &import-now {
              replace: 'queue.publish({ user, account })',
              with: 'this.queue([{ user, account }], context)',
            }
      stored-totals:
        say: One transaction adds the new IDs, deletes replaced rows and recomputes the month’s totals, unless it has seen a later statement. A user’s category has a column of its own.
        tradeOff: A read takes one row, and the statement’s version stops an older import from restoring a pending purchase. But every import and every change of category needs a transaction that keeps the totals right.
        parts: *no-queue
        handlers: *import-in-request
      older-statement-wins:
        say: Each import is a serializable transaction, so imports cannot interleave. It adds unknown IDs, deletes replaced rows and recomputes the totals. It leaves users’ categories alone.
        tradeOff: Transactions run imports one after another, but not in the order of their statements. An older statement restores a pending row that a newer one had deleted, and the purchase counts twice.
        fails: overlap
        rule: counted-once
        parts: *no-queue
        handlers: *import-in-request
      import-overwrites-choice:
        say: I upsert each row under the bank’s ID, which makes imports idempotent. A user’s change updates the row’s category. Each read adds up the month, skipping rows that have been replaced.
        tradeOff: Each purchase counts once, but one column has two writers. The next statement repeats the purchase with the bank’s category, and the upsert undoes the user’s change.
        fails: overlap
        rule: category-kept
        parts:
          queue: null
          api: *importing-api
          db:
            shards: 1
            tables:
              transactions: &transactions
                columns:
                  &purchase {
                    user: string,
                    date: string,
                    id: string,
                    cents: number,
                    category: string,
                    replaces: string?,
                  }
                partitionKey: [user]
                sortKey: [date, id]
        handlers:
          - *whole-context
          - *import-now
          - { replace: 'db.overrides.query({ user, date })', with: '[]' }

  scale:
    ask: There are now 140 syncs and 200 reads of a month’s totals per second, mostly for the current month, and all users are equally active. Each request must be answered in 400 ms at p99, and a sync must show within 3 s. The bank’s median latency is 300 ms. A database server has at most 4 cores, and a query takes 20 ms of CPU. How do you scale?
    approaches:
      queue-and-user-shards:
        from: default-retries
        say: A sync is answered once it is in a queue, and workers call the bank. I shard by user, so a user’s whole history is on one server. Each read adds up the month.
        tradeOff: No request waits for the bank, and each query goes to one shard, so more shards add capacity. But an accepted sync is not yet in the totals, and every call to the bank occupies a worker.
      wait-for-the-bank:
        say: I shard by user, so each query reaches one server. The service calls the bank with non-blocking I/O, on enough instances that no sync waits for another, and then answers.
        tradeOff: More instances remove queueing, but do not make the bank faster. Its slower calls alone take more than 400 ms, so the syncs that wait for them miss the objective.
        fails: normal
        rule: p99Ms
        parts: { api: { instances: 6 } }
      partition-by-transaction:
        say: Workers take the syncs from a queue and call the bank. I shard the purchases by their IDs, which spreads them most evenly, and each shard has an index on user and date.
        tradeOff: The rows are spread evenly, but a query for one user has to ask every shard. Each shard therefore gets 340 queries per second, which need almost 7 cores, however many shards you add.
        fails: normal
        rule: p99Ms
        parts: { queue: { tries: 5, retryDelayMs: 100 }, db: { shards: 8 } }
      partition-by-month:
        from: default-retries
        say: Workers take the syncs from a queue and call the bank. I shard the purchases by month and sort them by user, so a month’s rows are one range, and old months are easy to archive.
        tradeOff: A read finds its purchases on one shard, but nearly all imports and reads are for the current month. That month’s shard is overloaded, and adding shards does not divide it.
        fails: normal
        rule: overload
        parts:
          db:
            tables:
              transactions:
                columns:
                  {
                    month: string,
                    user: string,
                    date: string,
                    id: string,
                    cents: number,
                    category: string,
                    replaces: string?,
                  }
                partitionKey: [month]
                sortKey: [user, date, id]
              overrides:
                columns:
                  &choice { user: string, date: string, id: string, chosenAt: number, category: string }
                partitionKey: [user]
                sortKey: [date, id, chosenAt]
        handlers:
          - replace: 'const stored = await db.transactions.query({ user,'
            with: |-
              const months = [...new Set(transactions.map(({ date }) => date.slice(0, 7)))];
              const stored = await db.transactions.query({ month: { in: months }, user,
          - {
              replace: '({ user, date, id, cents,',
              with: '({ month: date.slice(0, 7), user, date, id, cents,',
            }
          - {
              replace: 'db.transactions.query({ user, date })',
              with: 'db.transactions.query({ month, user, date })',
            }

  survive:
    ask: The bank becomes very slow, and then fails every call for 4 s. On another day, workers crash halfway through their imports. The queue keeps its messages, and may deliver one twice. A sync that you have accepted must still show in the totals within 15 s. How do the workers handle a message?
    approaches:
      retry-the-import:
        from: sum-on-read
        say: A worker acknowledges after writing the rows, so a crash means importing the statement again. A failure gets ten attempts, with exponential backoff from 200 ms.
        tradeOff: The retries outlast the outage, and a repeated import writes the same rows under the same keys. Each duplicate costs another call to the bank, and a much longer outage would still use up the attempts.
      default-retries:
        say: A worker acknowledges after writing the rows. A failure gets five attempts, with exponential backoff from 100 ms, which recovers quickly and limits the load on the bank.
        tradeOff: The four delays add up to 1.5 s, so a sync can use all its attempts during the outage. The queue then drops the message, although the sync was accepted.
        fails: bank-outage
        rule: matches-bank
      mark-before-import:
        say: A worker claims the statement’s version with an atomic write to a cache, and imports it if the claim is new. A failure gets ten attempts, with exponential backoff from 200 ms.
        tradeOff: The claim says that an import began, not that it finished. If the worker crashes before writing the rows, the next delivery finds the claim and skips the statement.
        fails: crashes
        rule: matches-bank
      next-sync-catches-up:
        from: sum-on-read
        say: A crashed import is delivered again. If the bank fails, the worker acknowledges, to avoid a retry storm. Statements cover a week, so the account’s next sync fills the gap.
        tradeOff: This spares the bank, but nothing guarantees another sync. The user was told that this one was accepted, and sees old totals until they ask again.
        fails: bank-outage
        rule: matches-bank
        handlers:
          - replace: const { from, transactions } = await bank.statement({ account });
            with: |-
              const statement = await bank.statement({ account }).catch(() => undefined);
              if (!statement) continue;
              const { from, transactions } = statement;

  every-fault:
    ask: A user moves a purchase to “books”. The app retries until that succeeds, and 300 ms later the user moves it to “presents”. Any call of yours can be slow, or time out and still take effect a second later, and the servers’ clocks agree. The purchase must end up in “presents”. How do you store a change of category?
    approaches:
      row-for-each-choice:
        from: sum-on-read
        say: The service stamps each change with the current time, and adds it as a new row without reading anything. The totals use each purchase’s newest row.
        tradeOff: A late write keeps its old timestamp and overwrites nothing, so the order of arrival does not matter. The rows accumulate, and the clocks must differ by less than the time between two changes.
      one-upsert:
        from: sum-on-read
        say: I keep one row for each changed purchase, and upsert it on the primary before I answer. The write is atomic and idempotent, so a retry is harmless.
        tradeOff: The retry is harmless, but the attempt that timed out is still on its way. It arrives after the second change, and puts the purchase back in “books”.
        fails: every-fault
        rule: category-kept
        parts:
          db:
            tables:
              transactions: *transactions
              overrides:
                columns: { user: string, date: string, id: string, category: string }
                partitionKey: [user]
                sortKey: [date, id]
        handlers:
          - { replace: 'chosenAt: Date.now(), ', with: '' }
      compare-then-write:
        from: sum-on-read
        say: I keep one row for each changed purchase, with a timestamp. The service reads it from the primary, and then overwrites it if the new change is more recent.
        tradeOff: The service compares the timestamps, but the write itself has no condition. A write that passed the comparison can arrive after a newer one, and replace it.
        fails: every-fault
        rule: category-kept
        parts:
          db:
            tables:
              transactions: *transactions
              overrides: { columns: *choice, partitionKey: [user], sortKey: [date, id] }
        handlers:
          - replace: &put-choice 'await db.overrides.put({ user, date, id, chosenAt: Date.now(), category });'
            with: |-
              const chosenAt = Date.now();
              const stored = await db.overrides.get({ user, date, id }, { consistency: 'strong' });
              if (!stored || stored.chosenAt < chosenAt) await db.overrides.put({ user, date, id, chosenAt, category });
      stamped-by-a-worker:
        from: sum-on-read
        say: The service puts each change into the durable queue. A worker stamps it with the current time and adds it as a new row, and the totals use the newest.
        tradeOff: The timestamp records when a worker handled the change, not when the user made it. If “books” is delayed or delivered again, it gets the later time and wins.
        fails: every-fault
        rule: category-kept
        handlers:
          - { replace: 'category }, { db }) {', with: 'category }, { queue }) {' }
          - { replace: *put-choice, with: 'await queue.publish({ user, choice: { date, id, category } });' }
          - replace: for (const { user, account } of messages) {
            with: |-
              for (const { user, account, choice } of messages) {
                if (choice) {
                  await db.overrides.put({ user, ...choice, chosenAt: Date.now() });
                  continue;
                }
