# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a system that collects the logs of our servers.

questions:
  volume:
    ask: How much do the servers log?
    answer: In our scaled-down model, 20 batches per second, each with about ten lines of 400 bytes. When a service is in trouble, ten times as many batches arrive.
    requirement: There are 20 batches of about 4 kB per second, and bursts of ten times as many.
    why: Logs peak during an incident, which is exactly when people need them. A pipeline sized for the average fails then.
  readers:
    ask: Who reads the logs, and what do they look for?
    answer: Engineers search by trace ID, 30 times per second. Dashboards count a service’s errors, 40 times per second. Once a second, an auditor reads an hour of one service. A new line should show up within 5 s.
    requirement: Lines are searched by trace ID, counted by service and read by the hour, normally within 5 s of arriving.
    why: These are three different access patterns, and none of them is a full-text search.
  retention:
    ask: For how long do we need to keep a line before we can delete it?
    answer: It must be searchable for 7 days. Error counts and the archive go back 365 days, which is about 20 TB of logs.
    requirement: Searches cover 7 days. Counts and the archive cover 365 days, or about 20 TB.
    why: About 98 % of the data is older than a week. Where you keep it decides much of the bill.
  loss:
    ask: Is it acceptable to lose or repeat a few lines?
    answer: No. The agents on the hosts cannot wait, so accept their lines even while your databases are down. They may also send a line again, up to three days later, and it must count once.
    requirement: Lines are accepted during a database outage, and each counts exactly once.
    why: Many log systems may drop data under pressure. This one may not, and its error counts must be exact.
  sensitive:
    ask: Should we store every line exactly as it was written?
    answer: Almost. Card numbers sometimes end up in the logs, and no reader may see one. Replace each with `[card]`.
    requirement: Card numbers are redacted in every line that is returned.
    why: A secret is hard to remove once it has been copied into a year of archives.

  elk:
    ask: Can we use the ELK stack?
    answer: If you can justify it.
    why: A list of products is no requirement. Whether you need a search engine depends on the queries.
  directory:
    ask: Are the log files on local disks or on network volumes?
    answer: Mostly on local disks. The agents read them, and send you the lines.
    why: Where a file is belongs in an agent’s configuration, and changes nothing in the pipeline.
  partitions:
    ask: How many partitions does the Kafka topic need?
    answer: I have not mentioned Kafka.
    why: This sizes a component before anything has shown that you need it, and without the volume that would size it.
  charts:
    ask: Do the dashboards run in Grafana?
    answer: Some do. They all call your API.
    why: Any tool draws the same counts. Their time range and their freshness are what cost money.
  compression:
    ask: How hard can we compress before it costs too much CPU?
    answer: You would have to measure that.
    why: A compression level is tuned on real data, and can be changed at any time without changing the design.
  distribution:
    ask: Do the services run in containers or on virtual machines?
    answer: Both. The same agent runs on every host.
    why: The batches that reach the pipeline look the same from every host.

whiteboard:
  search:
    ask: An engineer wants all the log lines of one failed request, oldest first. They share a trace ID, and come from several hosts, whose log files have the same names. Each line has a byte offset, a time and a text, and a busy host can log the same text twice in a millisecond. How do you store the lines?
    change: I have drawn a service and a database. The service redacts card numbers before it stores a line.
    approaches:
      by-position:
        from: one-table
        say: I partition by host and file, with the offset as the sort key, so all of a batch is in one partition. A search uses an index on the trace ID, and sorts by time.
        tradeOff: Host, file and offset identify a line, whatever its time and text. In return, every write also updates the index, and a search has to ask every shard.
        parts:
          db:
            cores: 2
            tables:
              lines:
                columns: &line
                  host: string
                  file: string
                  offset: number
                  service: string
                  time: number
                  level: string
                  traceId: string?
                  text: string
                partitionKey: [host, file]
                sortKey: [offset]
                indexes: [{ columns: [traceId] }]
      by-trace-and-time:
        from: one-table
        say: I partition by trace ID, with the time and the host as the sort key. A search reads one partition, which is already in the right order.
        tradeOff: A time does not identify a line, even on one host. Two lines of a trace with the same time get the same key, and one overwrites the other.
        fails: first-lines
        rule: complete
        parts:
          db:
            cores: 2
            tables:
              lines:
                columns: &traced-line
                  host: string
                  file: string
                  offset: number
                  service: string
                  time: number
                  level: string
                  traceId: string
                  text: string
                partitionKey: [traceId]
                sortKey: [time, host]
        handlers:
          - &only-traced { replace: lines.map(, with: 'lines.filter(({ traceId }) => traceId !== null).map(' }
      by-service:
        from: one-table
        say: I partition by service and file, so a service’s log stays together, with the offset as the sort key. A search uses an index on the trace ID, and sorts by time.
        tradeOff: Several hosts run one service, and their files have the same names and offsets. Their lines get the same keys, and overwrite each other.
        fails: first-lines
        rule: complete
        parts:
          db:
            cores: 2
            tables:
              lines:
                columns: *line
                partitionKey: [service, file]
                sortKey: [offset]
                indexes: [{ columns: [traceId] }]
      key-order:
        from: one-table
        say: I partition by trace ID, with host, file and offset as the sort key. Log files are append-only, so a search returns the partition as it is stored.
        tradeOff: No line of a trace is lost, but the key orders the lines by host and file. A request moves between hosts, so a search shows newer lines before older ones.
        fails: first-lines
        rule: ordered
        parts:
          db:
            cores: 2
            tables:
              lines: { columns: *traced-line, partitionKey: [traceId], sortKey: [host, file, offset] }
        handlers:
          - *only-traced
          - { replace: ", { orderBy: 'time' }", with: '' }

  correct:
    ask: A dashboard shows exactly how many errors a service had in the last 15 minutes. An agent ships lines 1 to 10 of a file, restarts, and ships lines 6 to 15, perhaps while the first batch is still being stored. Another agent ships lines that are two hours old. How do you count the errors?
    change: I have added an index on service and time, through which an auditor reads an hour of one service’s lines.
    approaches:
      counters:
        from: one-table
        say: I keep a counter per service and minute of the event. One transaction records each error’s host, file and offset, and counts the errors that are new.
        tradeOff: A dashboard reads at most 15 rows, however many errors there were. An increment is not idempotent, so you pay for a transaction, and for a further row for each error.
        parts: &with-counters
          db:
            cores: 2
            tables: &counter-tables
              lines: &lines
                columns: *line
                partitionKey: [host, file]
                sortKey: [offset]
                indexes: [{ columns: [traceId] }, { columns: [service, time] }]
              counted: &counted
                columns: { host: string, file: string, offset: number }
                partitionKey: [host, file]
                sortKey: [offset]
              counts: &counts
                columns: { service: string, minute: number, errors: number }
                partitionKey: [service]
                sortKey: [minute]
        handlers:
          - &count-on-write
            replace: 'text: redact(line.text) })));'
            with: |-
              text: redact(line.text) })));
              const errors = lines.filter(({ level }) => level === 'error');
              if (errors.length === 0) return;
              await db.transaction(async (tx) => {
                const counted = await tx.counted.query({ host, file, offset: { in: errors.map(({ offset }) => offset) } });
                const added = errors.filter(({ offset }) => !counted.some((row) => row.offset === offset));
                await tx.counted.put(added.map(({ offset }) => ({ host, file, offset })));
                const minutes = added.map(({ time }) => time - (time % 60_000));
                for (const minute of new Set(minutes))
                  await tx.counts.increment({ service, minute }, { errors: minutes.filter((each) => each === minute).length });
              });
          - &read-counters
            replace: "db.lines.query({ service, level: 'error', time:"
            with: 'db.counts.query({ service, minute:'
          - &add-counters
            replace: errors.length;
            with: errors.reduce((total, row) => total + row.errors, 0);
      count-the-rows:
        from: one-table
        say: I keep no counters, so a repeated line just overwrites its own row. For each view of a dashboard, I query that period’s lines and count the errors.
        tradeOff: Every write is idempotent, and a late line is found under its own time. But each view examines all of the service’s lines from those 15 minutes, so it slows down as the service logs more.
        parts: { db: { cores: 2 } }
      batch-ids:
        from: one-table
        say: I keep a counter per service and minute of the event. A batch’s host, file and range of offsets are its idempotency key, which commits with its increments.
        tradeOff: This recognises an exact repeat of a batch. But lines 6 to 15 have another key than lines 1 to 10, so the errors that the two batches share count twice.
        fails: agents-restart
        rule: once
        parts:
          db:
            cores: 2
            tables:
              lines: *lines
              batches:
                columns: { host: string, file: string, first: number, last: number }
                partitionKey: [host, file]
                sortKey: [first, last]
              counts: *counts
        handlers:
          - replace: 'text: redact(line.text) })));'
            with: |-
              text: redact(line.text) })));
              const key = { host, file, first: lines[0].offset, last: lines.at(-1).offset };
              await db.transaction(async (tx) => {
                if (await tx.batches.get(key)) return;
                await tx.batches.put(key);
                for (const { level, time } of lines)
                  if (level === 'error') await tx.counts.increment({ service, minute: time - (time % 60_000) }, { errors: 1 });
              });
          - *read-counters
          - *add-counters
      arrival-time:
        from: one-table
        say: I count by minute of arrival, so a past minute’s counter is final. One transaction records each error’s host, file and offset, and skips known ones.
        tradeOff: Repeats are recognised, but errors from two hours ago are added to the current minute. The dashboard shows errors that did not happen then, and their own minute lacks them.
        fails: agents-restart
        rule: once
        parts: *with-counters
        handlers:
          - *count-on-write
          - *read-counters
          - *add-counters
          - { replace: time - (time % 60_000), with: Date.now() - (Date.now() % 60_000) }

  scale:
    ask: A year of logs is 20 TB. Each second brings 20 batches, 30 searches of the last 7 days and 40 dashboard views. Counts and the archive go back a year. A terabyte costs $115 a month in a database and $2.30 in an object store, which also charges $1 per million writes and $0.40 per million reads. You have $1,500 a month. What do you keep where?
    approaches:
      index-and-archive:
        say: Lines with a trace ID stay in the database for a week, partitioned by that ID, and counters for a year. Each batch is also an object, listed by service and hour.
        tradeOff: The database holds the text of about 2 % of the lines, and a search or a count is one small query. In return, each batch is written in three forms.
        parts: &no-queue { queue: null, api: { calls: [{ to: db }, { to: objects }] } }
        handlers:
          - &store-at-once
            replace: 'context.queue.publish({ ...batch, lines })'
            with: 'store({ ...batch, lines }, context)'
      objects-first:
        say: The text is only in objects, one per batch. Rows point to them by trace for a week, and by minute for a year, with the errors’ offsets. I cache counts for 1 s.
        tradeOff: The text is stored once, and no write needs a transaction. The reads pay for that, because a search fetches whole batches, and a count examines a row for each batch.
        parts: { queue: null, objects: { calls: null } }
        handlers:
          - { replace: 'ship(batch, { objects })', with: 'ship(batch, { db, objects })' }
          - replace: // The object store publishes the key to the queue.
            with: ''
          - replace: 'lines }, { ttlMs: archiveMs });'
            with: 'lines }, { ttlMs: archiveMs }); await index(key, { db, objects });'
      sharded-table:
        from: one-table
        say: I shard the table of lines by host and file, and a TTL deletes them after a year. Counters serve the dashboards, so only searches and audits read the lines.
        tradeOff: Shards divide the data, but do not make it cheaper. On database disks, 20 TB cost $2,300 a month, although searches need only the last week.
        fails: budget
        parts: { db: { shards: 2, cores: 2, tables: *counter-tables } }
        handlers:
          - *count-on-write
          - *read-counters
          - *add-counters
          - {
              replace: 'redact(line.text) })));',
              with: 'redact(line.text) })), { ttlMs: 366 * 24 * hourMs });',
            }
      scan-the-objects:
        from: index-and-archive
        say: The text is only in objects, one per batch, and the database keeps counters and a list of the objects. A search filters the last week’s objects in parallel.
        tradeOff: Storage is cheap, but without an index on the trace ID, each of 30 searches per second reads every recent object. Those reads alone cost more than the budget.
        fails: budget
        parts:
          queue: null
          api: { calls: [{ to: db }, { to: objects }] }
          db:
            cores: 4
            tables:
              counted: *counted
              counts: *counts
              chunks:
                columns: { service: string, hour: number, key: string }
                partitionKey: [service, hour]
                sortKey: [key]
                indexes: [{ columns: [hour] }]
        handlers:
          - *store-at-once
          - { replace: 'await index(batch, context);', with: '' }
          - { replace: 'search({ traceId }, { db })', with: 'search({ traceId }, { db, objects })' }
          - replace: "return db.lines.query({ traceId }, { orderBy: 'time' });"
            with: |-
              const chunks = await db.chunks.query({ hour: { gte: Date.now() - searchMs - hourMs } });
              const contents = await Promise.all(chunks.map(({ key }) => objects.get(key)));
              const found = contents.flat().filter((line) => line.traceId === traceId);
              const distinct = new Map(found.map((line) => [JSON.stringify([line.host, line.file, line.offset]), line]));
              return [...distinct.values()].sort((a, b) => a.time - b.time);

  survive:
    ask: In one incident, the payment service ships ten times as many batches, all of them errors. In another, the database is down for 3 s. And any service, worker or cache can crash between two calls. Agents cannot wait, and a line that you have acknowledged must appear within seconds, exactly once. How does a batch reach the stores?
    approaches:
      durable-queue:
        from: index-and-archive
        say: I acknowledge a batch once it is in a queue. Its writes are safe to repeat, so a failed batch starts again, for up to 20 attempts with a backoff from 100 ms.
        tradeOff: A burst or an outage only delays the lines, and the workers limit how many writes reach the database at once. A line can no longer be found as soon as it is acknowledged, and every write must be safe to repeat.
      few-retries:
        say: I acknowledge from a queue. Workers retry with an exponential backoff from 100 ms, and give up after five attempts, so a bad batch cannot clog the queue.
        tradeOff: Five attempts take about 1.5 s, which is half of the outage. The queue then drops batches that were acknowledged, and that no agent will send again.
        fails: database-outage
        rule: complete
      mark-then-count:
        say: I acknowledge from a queue, which makes up to 20 attempts. A worker commits the errors’ IDs first and increments afterwards, which keeps transactions on the hot counter short.
        tradeOff: A worker can crash between the two commits. The queue delivers the batch again, but its errors are already recorded as counted, so they never reach the counter.
        fails: crashes
        rule: complete
      buffer-in-cache:
        from: index-and-archive
        say: I acknowledge a batch once it is in a shared cache. A scheduled worker drains the cache, oldest first, and removes a batch when all of its writes have succeeded.
        tradeOff: The cache absorbs a burst and an outage, but it is not durable. When its node restarts, the batches that were waiting there are lost, although they were acknowledged.
        fails: crashes
        rule: complete
        parts:
          api: { calls: [{ to: cache }, { to: db }, { to: objects }] }
          cache: {}
          queue: { everyMs: 800, calls: [{ to: cache }, { to: db }, { to: objects }] }
        handlers:
          - replace: 'await context.queue.publish({ ...batch, lines });'
            with: |-
              const key = crypto.randomUUID();
              await context.cache.set(key, { ...batch, lines });
              await context.cache.sortedAdd('waiting', { member: key, score: Date.now() });
          - replace: await Promise.all(batches.map((batch) => store(batch, context)));
            with: |-
              const { cache } = context;
              while (true) {
                const waiting = (await cache.sortedRange('waiting', { limit: 20 })) ?? [];
                await Promise.all(waiting.map(async ({ member }) => {
                  const batch = await cache.get(member);
                  if (batch) await store(batch, context);
                  await cache.sortedRemove('waiting', member);
                  await cache.delete(member);
                }));
                if (waiting.length < 20) return;
              }

  every-fault:
    ask: A host comes back after a long outage. Its agent can send a line, for the first time or again, up to the moment at which the line is three days old. Engineers keep looking at past periods meanwhile, and their counts must be exact within 5 s. What do you remember about past errors, and for how long?
    approaches:
      open-counters:
        from: index-and-archive
        say: I keep each error’s ID for four days after I count it. A minute’s counter remains open, so each view of a dashboard reads the counters again.
        tradeOff: An ID outlives every repeat of its line, and a late error appears as soon as it is counted. You store a row for each error of the last four days, and every view costs a query.
      three-days-from-the-minute:
        say: The IDs that I count in one minute expire together, three days after that minute began. Counters stay open, and every view reads them again.
        tradeOff: A line from the end of that minute can still be sent almost a minute after its ID has expired, and then counts twice. The TTL needs a margin beyond the last possible repeat.
        fails: every-fault
        rule: once
      past-is-final:
        from: index-and-archive
        say: I keep each error’s ID for four days after I count it. Once a period has ended, the service caches its count, so further views of it need no query.
        tradeOff: A period’s count can change for three days after its end. The late errors reach the counters, but the service goes on returning the count that it has cached.
        fails: every-fault
        rule: complete
        handlers:
          - { replace: 'export default {', with: 'const finalCounts = new Map(); export default {' }
          - replace: 'const counts = await db.counts.query({ service, minute: { gte: from, lt: to } });'
            with: |-
              const key = JSON.stringify([service, from, to]);
              const counts = finalCounts.get(key) ?? (await db.counts.query({ service, minute: { gte: from, lt: to } }));
              if (to < Date.now()) finalCounts.set(key, counts);
