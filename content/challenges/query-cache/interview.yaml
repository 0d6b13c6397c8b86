# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a cache for a search engine.

questions:
  capacity:
    ask: How much traffic is there, and how much can the index take?
    answer: In our scaled-down model, there are 200 searches per second, and the index rejects calls above 100 per second. Searches must go on if a cache node fails.
    requirement: There are 200 searches per second. The index allows 100, even when a cache node fails.
    why: The index cannot serve the traffic alone, so the site’s availability depends on your hit ratio.
  repeats:
    ask: Do people search for the same things?
    answer: Four in five searches repeat one of 800 queries, whose answers take about 1 kB each. When news breaks, 150 users send the same new query within 30 ms.
    requirement: Four in five searches repeat one of 800 queries, and a new query can arrive 150 times at once.
    why: This gives the best possible hit ratio and the memory that it needs. It also warns you that many requests can miss at once.
  equality:
    ask: Which queries count as the same?
    answer: Case and extra spaces make no difference. Punctuation, the order of the words and the page number do. Results are the same for all users.
    requirement: Queries are equal if they differ only in case and extra spaces. Each page has its own answer.
    why: A key that distinguishes too much wastes hits. One that distinguishes too little returns another query’s results.
  staleness:
    ask: How old may an answer be?
    answer: An hour, and I want it reused for at least 30 minutes. But when one of its shards is down, the index gives a partial answer, which you may use for only 3 s.
    requirement: A complete answer is used for 30 to 60 minutes, and a partial one for at most 3 s.
    why: If you treat all answers alike, a brief fault in the index leaves results missing for an hour.
  removal:
    ask: Is there ever a reason to withdraw a result early?
    answer: Yes, a court can order a page removed. Its URL must then disappear from every search within 3 s.
    requirement: A removed URL disappears from all answers within 3 s.
    why: One URL can be in the answers to a thousand queries, and you cannot wait for them to expire.

  product:
    ask: Should it be Redis or Memcached?
    answer: Whichever has what you need.
    why: Both can store an answer under a key. Any difference matters only after you know the requirements.
  ranking:
    ask: How much weight does the ranking give to links between pages?
    answer: That is the index team’s business.
    why: The cache stores the finished answer, whatever formula produced it.
  top-query:
    ask: How many words does a typical query have?
    answer: Two or three, such as “weather tomorrow”.
    why: You need to know how often queries repeat. A query is tiny next to its answer, so its length changes no estimate.
  eviction:
    ask: Does the cache evict by LRU or by LFU?
    answer: It is your cache.
    why: The policy is your decision, and it hardly matters if the popular answers all fit in memory. Find that out first.
  crawler:
    ask: How many pages has the crawler put into the index?
    answer: Billions, but an answer lists only ten.
    why: It sounds like a question about scale, but you store answers, not pages. Your memory depends on how many queries repeat.
  virtual-nodes:
    ask: How many virtual nodes are enough for the hash ring?
    answer: The client library’s default will do.
    why: This tunes the distribution of keys before you know whether you need a second node.

whiteboard:
  cache:
    ask: One user searches for “cheap bikes”, the next for “Cheap Bikes”, and a third asks for page 2. The index ignores case and extra spaces, and must not get the same search again for 30 minutes. You release a new version of the service several times a day. Where do you keep the answers, and under which key?
    approaches:
      shared-cache:
        from: sharded-cache
        say: I use a cache server. The key is the page number and the query, in lower case with single spaces. On a miss, the service asks the index and stores the answer.
        tradeOff: All spellings of a query share one entry, which outlives the service’s instances. A hit is one quick call, but the entries last only as long as the cache’s node.
        parts: &cache-only
          db: null
          cache: { nodes: 1 }
          api: { calls: [{ to: cache }, { to: index }] }
        handlers:
          - &no-coalescing { replace: 'lookups.set(key, lookup);', with: '' }
          - &no-removals { replace: await removedUrls(context), with: new Set() }
      answers-table:
        from: durable-answers
        say: I use a database table as a key-value store, so the answers are kept on disk. The primary key is the query, in lower case with single spaces, and the page.
        tradeOff: The answers survive a restart of any component. In return, a hit is a database read and a miss is a durable write, which cost much more than calls to a cache.
        parts:
          db:
            cores: 2
            tables:
              answers:
                columns: { query: string, page: number, answer: json }
                partitionKey: [query]
                sortKey: [page]
        handlers:
          - *no-coalescing
          - { replace: ' && (await isValid(stored.answer, context))', with: '' }
      hashed-request:
        from: sharded-cache
        say: I use a cache server, and fill it on a miss. The key is a hash of the request’s query string and page number, so keys are short and spread evenly.
        tradeOff: A hash preserves every difference in its input, including case and spaces. “Cheap Bikes” misses the entry for “cheap bikes”, and the index runs the same search again.
        fails: repeats
        rule: reused
        parts: *cache-only
        handlers:
          - *no-coalescing
          - *no-removals
          - { replace: '`${page}:${normalise(query)}`', with: 'String(hashString(`${page}:${query}`))' }
      in-process:
        from: sharded-cache
        say: I keep the answers in the service’s own memory, which saves a network hop on a hit. The key is the page number and the query, in lower case with single spaces.
        tradeOff: Each release empties that memory, and the index gets every query again. Each further instance would also have to fetch its own copy of every answer.
        fails: repeats
        rule: reused
        parts: { db: null, cache: null, api: { calls: [{ to: index }] } }
        handlers:
          - *no-coalescing
          - *no-removals
          - { replace: 'let removals:', with: 'const answers = new Map(); let removals:' }
          - { replace: '{ cache, index }', with: '{ index }' }
          - { replace: await cache.get(key).catch(() => undefined), with: answers.get(key) }
          - {
              replace: 'await cache.set(key, answer, { ttlMs }).catch(() => undefined)',
              with: 'answers.set(key, answer)',
            }

  correct:
    ask: A court orders a page removed. The index has dropped it, but it is in many cached answers, and must disappear within 3 s. Also, while a shard restarts, the index gives partial answers, which you may use for only 3 s. All other answers must still be reused for 30 minutes. How do you keep the cache within these limits?
    change: In each of these designs, a complete answer has a TTL of 55 minutes.
    approaches:
      tombstones:
        from: removals-for-each-search
        say: I leave the cached answers alone, since a table of removed URLs can override them. A search looks up its results there and drops the matches. A partial answer gets a TTL of 1 s.
        tradeOff: A removal is one write, however many answers contain the URL, and it causes no misses. In return, every search reads the database, and a page can have fewer than ten results.
        parts: &one-node
          cache: { nodes: 1 }
          api: { calls: [{ to: cache }, { to: db }, { to: index }] }
        handlers: [*no-coalescing]
      new-generation:
        from: sharded-cache
        say: I put a generation number into the keys, and a removal increments it, so I need not find the answers that contain the URL. A partial answer gets a TTL of 1 s.
        tradeOff: The page disappears at once, but so does every other answer. Each removal in effect empties the cache, and the index gets queries that had nothing to do with that page.
        fails: changes
        rule: reused
        parts: *cache-only
        handlers:
          - *no-coalescing
          - *no-removals
          - { replace: '`${page}:', with: "`${(await context.cache.get('generation')) ?? 0}:${page}:" }
          - { replace: 'remove({ url }, { db })', with: 'remove(_, { cache })' }
          - {
              replace: 'db.removals.put({ url }, { ttlMs: removalMs })',
              with: "cache.increment('generation')",
            }
      stale-while-revalidate:
        from: removals-for-each-search
        say: I store removed URLs in a table, and filter each search against it. A partial answer keeps the usual TTL, and a hit on it starts a refresh in the background.
        tradeOff: The refresh helps only the search after the next one. The first user to repeat the query gets the partial answer, however long ago the shard came back.
        fails: changes
        rule: fresh
        parts: *one-node
        handlers:
          - *no-coalescing
          - { replace: 'answer.complete ? completeMs : partialMs', with: completeMs }
          - replace: if (cached) return cached;
            with: |-
              if (cached && !cached.complete)
                index.search(query).then((answer) => cache.set(key, answer, { ttlMs: completeMs })).catch(() => undefined);
              if (cached) return cached;
      blocklist-in-memory:
        from: sharded-cache
        say: The service adds each removed URL to a set in its memory, and filters answers through that set, which needs no further call. A partial answer gets a TTL of 1 s.
        tradeOff: Only the instance that received the removal knows of it, and a restart erases that knowledge. The cached answers remain, so the page is shown again.
        fails: changes
        rule: removed
        parts: *cache-only
        handlers:
          - *no-coalescing
          - { replace: 'let removals:', with: 'const blocked = new Set(); let removals:' }
          - { replace: await removedUrls(context), with: blocked }
          - { replace: 'remove({ url }, { db })', with: 'remove({ url })' }
          - { replace: 'await db.removals.put({ url }, { ttlMs: removalMs })', with: blocked.add(url) }

  scale:
    ask: There are now 200 searches per second, with ten results each, and a removal every 2 s. One search in five is new, and the index rejects calls above 100 per second. A database read takes 10 ms of CPU, plus 1 ms for each further key, and a write takes 30 ms. A database core costs about $60 a month, and you have $900. How do you serve this load?
    approaches:
      list-in-memory:
        from: sharded-cache
        say: Each instance reloads the whole list of recent removals once a second, so it can filter answers in memory. A miss in the cache goes to the index, as before.
        tradeOff: The database gets one read per second from each instance, and the index about 40 calls. A removal takes up to a second to apply, and the list has to stay short enough to reload.
        parts: *one-node
        handlers: [*no-coalescing]
      durable-answers:
        say: I drop the cache, and keep the answers in the database too. A hit looks up its ten URLs in one query, and a removed URL sends it back to the index.
        tradeOff: This works for any number of removals, and needs no cache nodes. But two reads for each hit and a write for each miss keep about six database cores busy.
        handlers: [*no-coalescing]
      point-lookups:
        from: sharded-cache
        say: I shard the removals by URL, so the check scales out. A search takes its answer from the cache, and checks its URLs with parallel lookups by primary key.
        tradeOff: Parallel calls do not reduce the work. Ten lookups for each search make 2,000 reads per second, which need 20 cores, and those cost more than the budget.
        fails: normal
        parts:
          cache: { nodes: 1 }
          api: { calls: [{ to: cache }, { to: db }, { to: index }] }
          db: { shards: 3, cores: 4 }
        handlers:
          - *no-coalescing
          - replace: const removed = await removedUrls(context);
            with: |-
              const rows = await Promise.all(results.map(({ url }) => context.db.removals.get({ url })));
              const removed = new Set(rows.map((row) => row?.url));
      prefetch:
        from: sharded-cache
        say: Each instance reloads the recent removals into memory once a second. When a search misses, I also fetch its next three pages in the background, to raise the hit ratio.
        tradeOff: Each of 40 misses per second now makes four calls, and 160 exceed the index’s quota. The index rejects searches that users are waiting for, as well as pages that nobody has asked for.
        fails: normal
        parts: *one-node
        handlers:
          - *no-coalescing
          - replace: const answer = await index.search(query);
            with: |-
              for (const page of [query.page + 1, query.page + 2, query.page + 3]) {
                const next = `${page}:${normalise(query.query)}`;
                const prefetch = async () => {
                  if (await cache.get(next)) return;
                  const answer = await index.search({ ...query, page });
                  if (answer.complete) await cache.set(next, answer, { ttlMs: completeMs });
                };
                prefetch().catch(() => undefined);
              }
              const answer = await index.search(query);

  survive:
    ask: News breaks, and 150 users send the same new query within 30 ms. Later, at 200 searches per second, one cache node stops responding for 3 s. The index answers in 60 ms, normally gets 40 calls per second, and allows 100, with a burst of 20. Throughout, 99 % of searches must succeed, and the p99 latency must stay under 400 ms. What do you do?
    change: The cache spreads its keys over its nodes, and has no replicas. How many nodes it has is up to you.
    approaches:
      coalesce-and-miss:
        from: sharded-cache
        say: Searches for one key share a lookup in each instance. I use several cache nodes, and a call times out after 30 ms, so a slow node’s keys go to the index.
        tradeOff: The crowd costs one call to the index for each instance. Without one of four nodes, the index gets about 80 calls per second, so you pay for nodes whose memory you do not need.
      retry-with-jitter:
        from: no-coalescing
        say: I use several cache nodes, and treat 30 ms of silence as a miss. If the index rejects a call, I retry it twice with backoff and jitter, which spreads out a spike.
        tradeOff: All 150 searches miss before the first has its answer, and each calls the index. The retries add to that load, and the quota admits too few of them in time.
        fails: breaking-news
        parts:
          api: { calls: [{ to: cache, timeoutMs: 30 }, { to: db }, { to: index, tries: 3, backoffMs: 100 }] }
      default-timeout:
        say: Searches for one key share a lookup. I use several cache nodes, and a failed call is a miss. Its timeout is 1 s, so a brief pause cannot flood the index.
        tradeOff: A node that has stopped responding sends no error. Each search for one of its keys waits out the timeout before it asks the index, and misses the latency objective.
        fails: node-lost
      shed-the-load:
        from: sharded-cache
        say: Searches for one key share a lookup. I use several cache nodes, and when one takes over 30 ms I fail the search, to shield the index.
        tradeOff: Even with eight nodes, about one search in eight fails while a node is down. The index had enough spare capacity to answer them.
        fails: node-lost
        parts: { cache: { nodes: 8 } }
        handlers:
          - { replace: cache.get(key).catch(() => undefined), with: cache.get(key) }

  every-fault:
    ask: Let us return to the list of removed URLs in each instance. Any call to the database can fail or be delayed, and an instance can restart at any time. Searches should succeed, and have to from 3 s after a fault. A page must never be shown more than 3 s after its removal. How do you maintain that list?
    approaches:
      fail-closed:
        from: sharded-cache
        say: I reload the whole list each second, and a removal stays in it for 65 minutes. If a reload fails, that instance’s searches fail for up to a second.
        tradeOff: No search uses a list of unknown age, and a removal outlives every answer that contains its URL. But an outage of this small database stops all searches, even hits.
      timestamp-cursor:
        say: Each removal carries the time of its request, so each second I load only those from my latest timestamp on. Searches fail if that load does.
        tradeOff: Writes do not commit in the order of their timestamps. A delayed removal can arrive after an instance has read a newer one, and that instance never loads it.
        fails: every-fault
        rule: removed
      last-known-list:
        from: sharded-cache
        say: I reload the whole list each second, and a removal stays in it for 65 minutes. If a reload fails, searches use whatever the instance has loaded so far.
        tradeOff: Searches stay available, but nothing limits how much the list lacks. An instance that has just restarted has loaded nothing, and shows removed pages.
        fails: every-fault
        rule: removed
        handlers:
          - { replace: 'let removals:', with: 'let lastRows = []; let removals:' }
          - { replace: 'query({});', with: 'query({}).catch(() => lastRows); lastRows = rows;' }
      short-tombstone:
        from: sharded-cache
        say: I reload the whole list each second, and searches fail if that does. The index has already dropped the page, and a removal expires after ten minutes.
        tradeOff: The index no longer returns the page, but cached answers contain it for up to 55 minutes. When the removal expires, the page reappears in them.
        fails: every-fault
        rule: removed
        handlers:
          - { replace: 65 * minuteMs, with: 10 * minuteMs }
