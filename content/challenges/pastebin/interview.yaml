# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a service like Pastebin, where people share text.

questions:
  traffic:
    ask: How many pastes are written, and how often are they read?
    answer: Plan for 100 new pastes and 1,000 views per second, and a billion pastes in all. A few of them get most of the views.
    requirement: There are 100 writes and 1,000 reads per second, and a billion pastes.
    why: Every estimate starts from these numbers. They show that the request rate is modest, and that storage is the larger problem.
  size:
    ask: How large is a paste?
    answer: About 10 kB on average, but some people paste log files of almost 1 MB.
    requirement: A paste averages 10 kB, and can have almost 1 MB.
    why: A billion pastes make 10 TB, and the largest do not fit into a row. That decides which kind of store holds the text.
  lifetime:
    ask: What can happen to a paste after it has been created?
    answer: Nobody can edit it. Its author chooses when it expires, up to ten years ahead, and a second after that the link must show nothing.
    requirement: A paste never changes, and is unreadable a second after it expires.
    why: Data that never changes is easy to cache, but no copy may outlive the paste. A nightly cleanup job would be too late.
  access:
    ask: Who may read a paste?
    answer: Anyone who has the link, and nobody else. Some pastes are secret. Keep the ID in the link short, though, at 7 to 12 characters.
    requirement: The link is the only protection, so its short ID must be impossible to guess.
    why: This rules out the usual first ideas for an ID, which are a counter, the clock and a hash of the text.
  guarantee:
    ask: What do we promise once we have returned a link?
    answer: That it works. Authors open it at once, and it must keep working even if one of your machines dies a moment later.
    requirement: A link works as soon as it is returned, and no failure loses its paste.
    why: It decides when you may acknowledge a write, and whether you may read from a replica that lags.

  database:
    ask: Should the pastes go into a SQL or a NoSQL database?
    answer: I would like to hear what you would choose.
    why: This hands your decision to the interviewer. Ask about the data and how it is read, and the choice of a store follows.
  highlighting:
    ask: Are the pastes mostly source code, or mostly prose?
    answer: Mostly code and logs. A library in the browser highlights them.
    why: The server stores and returns the text without interpreting it. The size of a paste affects the design, but its subject does not.
  servers:
    ask: How many servers will this need?
    answer: I was going to ask you that.
    why: The number of servers is a result of your design. Ask for the traffic, and estimate it yourself.
  devices:
    ask: How is the traffic split between browsers and API clients?
    answer: Perhaps a tenth comes from command-line tools. They send the same requests.
    why: It is a number, but no estimate uses it. The split that matters is between reads and writes.
  error-page:
    ask: Which status code should an unknown link return?
    answer: A 404 is fine.
    why: You could have assumed this. Save your questions for answers that could change the design.
  hash:
    ask: Do we make the link with MD5 or with SHA-256?
    answer: How you make it is up to you.
    why: This assumes that a link is a hash, and asks for a detail of that solution. Ask what must be true of a link.

whiteboard:
  correct:
    ask: Each paste needs a link of its own, with an ID of 7 to 12 characters. Some pastes are secret, and anyone with the link can read them. Each author chooses an expiry time. How do you generate the ID?
    change: I have drawn a service and a table of pastes, which are all small so far. A view checks the expiry time.
    approaches:
      random-id:
        say: Each instance draws eight base-62 characters at random, without coordination, and inserts the row. If the primary key is taken, it draws again.
        tradeOff: One link reveals nothing about another, and the instances share no counter. Among a billion pastes, some will draw an ID that is taken, so you need a store that can reject it.
        from: text-in-row
        parts: &no-replica { db: { replicas: null, replication: null } }
        handlers:
          - &eight-characters { replace: Uint32Array(10), with: Uint32Array(8) }
      content-hash:
        say: I hash the text, encode the hash as 12 characters, and upsert the row under that ID. A retried request then creates no second paste.
        tradeOff: Two people who paste the same text get the same link, and the second overwrites the first one’s expiry time. Anyone who can guess a text can also compute its link.
        fails: launch
        rule: same-text
        from: text-in-row
        parts: *no-replica
        handlers:
          - replace: let id = randomId();
            with: let id = [text, `salt${text}`].map((each) => hashString(each).toString(36).padStart(6, '0').slice(-6)).join('');
          - replace: 'while (!(await db.pastes.insert({ id, text, expiresAt: Date.now() + ttlMs }))) id = randomId();'
            with: 'await db.pastes.put({ id, text, expiresAt: Date.now() + ttlMs });'
      id-blocks:
        say: Each instance draws a random prefix of ten characters, and appends a counter. It changes the prefix every ten pastes, so inserts stay close together in the index.
        tradeOff: The prefix is hard to guess, but every author is given one. By changing the last character of their own link, they can read other people’s pastes.
        fails: launch
        rule: short-link
        from: text-in-row
        parts: *no-replica
        handlers:
          - { replace: 'export default {', with: "let prefix = ''; let count = 0; export default {" }
          - replace: let id = randomId();
            with: |-
              if (count % 10 === 0) prefix = randomId();
              let id = prefix + (count % 10);
              count += 1;
      time-ordered-id:
        say: I encode the time in milliseconds and append two random characters, so IDs sort by age. The primary key catches a collision, and I try again.
        tradeOff: The IDs are unique, but few of their characters vary among pastes of a similar age. Someone who knows roughly when a paste was created can try all the possible links.
        fails: launch
        rule: short-link
        from: text-in-row
        parts: *no-replica
        handlers:
          - { replace: Uint32Array(10), with: Uint32Array(2) }
          - { replace: return Array.from, with: return Date.now().toString(36) + Array.from }

  scale:
    ask: There are now 100 new pastes and 1,000 views per second, and a billion pastes in all. They average 10 kB, but some have almost 1 MB. A database row holds up to 400 kB, and you have $1,900 a month. Where do you keep the text?
    approaches:
      metadata-row:
        say: The text goes into an object store, and the row keeps the ID and the expiry time. A view reads one and then the other.
        tradeOff: Object storage costs a fifth as much per GB as the database’s disks, and the small table still rejects an ID that is taken. In return, creating or viewing a paste takes calls to two stores.
        parts: *no-replica
        handlers: [*eight-characters]
      objects-and-cdn:
        say: I drop the database. Each paste is one object, under a random ID of 12 characters, and a CDN caches it for the time that it has left.
        tradeOff: There is no database to run, and the CDN answers for popular pastes. But nothing detects a collision, so the IDs are longer, and there is no index with which to list a user’s pastes.
      text-in-row:
        say: I keep the text in its row, and shard the table by ID. Random IDs spread the data evenly, and a view is one lookup by primary key.
        tradeOff: Shards divide the rows among servers, but do not raise the limit on one row. The database rejects a log file of almost 1 MB.
        fails: large-pastes
        rule: threw
        parts: { db: { shards: 2, replicas: null, replication: null } }
        handlers: [*eight-characters]
      chunks-in-rows:
        say: I split the text into rows of up to 100 kB, all in the paste’s partition. A read replica serves the views, and a miss goes to the primary.
        tradeOff: Any paste now fits, but 10 TB are on database disks, and the replica stores them again. That storage alone costs more than the budget.
        fails: budget
        from: metadata-row
        parts:
          api: { calls: [{ to: db }] }
          objects: null
          db:
            replication: async
            tables:
              pastes: { columns: { id: string, expiresAt: number }, partitionKey: [id] }
              chunks:
                { columns: { id: string, start: number, text: string }, partitionKey: [id], sortKey: [start] }
        handlers:
          - *eight-characters
          - { replace: 'ttlMs }, { db, objects }', with: 'ttlMs }, { db }' }
          - { replace: 'id }, { db, objects }', with: 'id }, { db }' }
          - replace: await objects.put(id, text);
            with: |-
              const chunks = [];
              for (let start = 0; start <= text.length; start += 100_000)
                chunks.push({ id, start, text: text.slice(start, start + 100_000) });
              await db.chunks.put(chunks);
          - &miss-goes-to-primary
            replace: await db.pastes.get({ id })
            with: "(await db.pastes.get({ id })) ?? (await db.pastes.get({ id }, { consistency: 'strong' }))"
          - replace: return objects.get(id);
            with: |-
              let chunks = await db.chunks.query({ id });
              if (chunks.length === 0) chunks = await db.chunks.query({ id }, { consistency: 'strong' });
              return chunks.map(({ text }) => text).join('');

  survive:
    ask: An author has just been given a link. A moment later, several machines die together, one in each tier that you run. How does the link keep working?
    approaches:
      sync-replica:
        say: I add one replica, which also serves views and takes over after a crash. Every insert waits for it, and I accept the slower writes.
        tradeOff: With synchronous replication, every acknowledged row is on two machines. You pay for the second server, and for a round trip to it in every write.
        from: metadata-row
        handlers: [*eight-characters]
      async-replica:
        say: I add a standby that follows the primary’s log in the background. Views read from the current primary, so they get read-your-writes consistency.
        tradeOff: Reading from the primary hides the replication lag until the primary dies. The standby then takes over without the latest rows, whose links have been given out.
        fails: machines-die
        rule: same-text
        handlers: [*eight-characters]
      three-copies:
        say: I keep three copies of each row. The primary commits, answers, and streams the row to two replicas. A view that misses on a replica asks the primary.
        tradeOff: When the link is returned, its row may still be on the primary alone. Both replicas can be behind when that machine dies, so a third copy does not save the paste.
        fails: machines-die
        rule: same-text
        from: metadata-row
        parts: { db: { replicas: 2, replication: async } }
        handlers: [*eight-characters, *miss-goes-to-primary]
      cache-covers-lag:
        say: I write each new row to a cache too, before I return the link. That covers the lag of an asynchronous replica, which takes over after a crash.
        tradeOff: A cache is not a durable copy. Once it restarts or evicts the entry, a row that had not reached the replica is lost.
        fails: machines-die
        rule: same-text
        from: metadata-row
        parts:
          api: { calls: [{ to: db }, { to: objects }, { to: cache }] }
          db: { replication: async }
          cache: {}
        handlers:
          - *eight-characters
          - { replace: 'ttlMs }, { db, objects }', with: 'ttlMs }, { db, objects, cache }' }
          - { replace: 'id }, { db, objects }', with: 'id }, { db, objects, cache }' }
          - replace: return id;
            with: 'await cache.set(id, { expiresAt: Date.now() + ttlMs }, { ttlMs: 10_000 }); return id;'
          - { replace: 'const paste = ', with: 'const paste = (await cache.get(id)) ?? ' }

  every-fault:
    ask: Take me through the creation of a paste, write by write. Any call can fail, and among a billion pastes, even rare coincidences happen. In which order do you write, and when do you return the link?
    approaches:
      row-then-text:
        say: I insert the row, upload the text, and then return the link. If the upload fails, the request fails, and I leave the row behind without its text.
        tradeOff: The insert reserves the ID before anything is stored under it, and nobody has the link to an unfinished paste. The author waits for two writes in turn, and failures leave unused rows.
        from: metadata-row
        handlers: [*eight-characters]
      text-before-row:
        say: I upload the text under its ID first, and insert the row as the commit point. If the insert is rejected, I repeat both with a new ID.
        tradeOff: No row lacks its text. But when an ID is taken, the upload has overwritten the other paste before the insert detects the collision.
        fails: every-fault
        rule: same-text
        from: metadata-row
        handlers:
          - *eight-characters
          - &no-upload { replace: 'await objects.put(id, text);', with: '' }
          - { replace: 'let id = randomId();', with: 'let id = randomId(); await objects.put(id, text);' }
          - { replace: ')) id = randomId();', with: ')) { id = randomId(); await objects.put(id, text); }' }
      parallel-writes:
        say: I send the insert and the upload in parallel, and return the link once both stores have acknowledged. A duplicate key starts again with another ID.
        tradeOff: It saves a round trip, but the upload does not wait to learn whether the ID is free. After a collision, an older link shows the new author’s text.
        fails: every-fault
        rule: same-text
        from: metadata-row
        handlers:
          - *eight-characters
          - *no-upload
          - { replace: await db.pastes.insert, with: 'await Promise.all([db.pastes.insert' }
          - { replace: 'ttlMs })))', with: 'ttlMs }), objects.put(id, text)]))[0])' }
      background-retry:
        say: I reserve the ID with the insert, and then upload. If that fails, I return the link and retry a second later, since the upload is idempotent.
        tradeOff: The link is returned while its text is in one instance’s memory and nowhere else. The author opens it and finds no text, and a crash before the retry would lose the paste.
        fails: every-fault
        rule: same-text
        from: metadata-row
        handlers:
          - *eight-characters
          - replace: await objects.put(id, text);
            with: await objects.put(id, text).catch(() => setTimeout(() => objects.put(id, text).catch(console.error), 1_000));
