# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a web crawler.

questions:
  purpose:
    ask: What do we keep from the crawl, and how large is it?
    answer: Keep each page’s text, to be looked up by its URL. In our scaled-down model, 14 seed URLs arrive per second, and dozens of hosts are due at once. A page has about 50 links, nearly all of them known.
    requirement: Each page’s text is stored. There are 14 seeds per second, and about 50 links on a page.
    why: Each fetch brings about 50 URLs to check, so recognising known URLs can cost more than storing pages.
  politeness:
    ask: Can we fetch from a site as fast as it responds?
    answer: No. Send each host at most one request per second, even after a crash, and obey its `robots.txt` as read in the last 24 hours. But do not leave a host with work waiting for more than 5 s.
    requirement: A host gets at most one request per second, and only for URLs that its `robots.txt` allows.
    why: The limit applies to all your workers together, so throughput can come only from visiting many hosts at once.
  recrawl:
    ask: Do we need to visit a page again?
    answer: Yes, after a week, or after 5 s if it answered with a 503. Do not fetch it sooner.
    requirement: A URL is due again after a week, or 5 s after a 503.
    why: The crawl never ends, and knowing that you have seen a URL is not enough to know whether it is due.
  duplicates:
    ask: When are two URLs the same page?
    answer: When they differ only in the case of the host, in the fragment, or in parameters that start with `utm_`.
    requirement: URLs that differ only in the host’s case, the fragment or `utm_` parameters are one page.
    why: If you compare URLs as plain text, you spend a host’s few requests on copies of one page.
  coverage:
    ask: Should we fetch every page of a site?
    answer: No, some sites generate pages without end. In our scaled-down model, you may stop at 20 URLs of a host, and must stop at 30. Below that, lose no link, even in a crash.
    requirement: A host has a budget of 20 to 30 URLs, within which no link may be lost.
    why: One calendar with a link to the next month would otherwise keep the crawler busy forever.

  parser:
    ask: Which library parses the HTML?
    answer: Assume a function that returns the text and the links.
    why: One parser can replace another without any change to the architecture.
  bloom-filter:
    ask: How many hash functions does the Bloom filter need?
    answer: Which Bloom filter?
    why: This tunes a data structure before you know how many URLs there are, or whether you may skip one by mistake.
  web-servers:
    ask: What share of the sites support HTTP/2?
    answer: Most of them. The HTTP client handles either version.
    why: You fetch the same pages with either protocol, so no decision depends on the share.
  frontier:
    ask: Is the frontier a queue or a table?
    answer: That is a large part of what you are here to decide.
    why: Its structure follows from the rules on when a URL may be fetched. Ask for those rules.
  language:
    ask: Is Python fast enough, or do we have to write it in Go?
    answer: Either would work.
    why: A crawler mostly waits for other people’s servers. Its scheduling matters far more than its language.
  google:
    ask: How many machines does a crawler like Google’s need?
    answer: They do not publish that.
    why: Another crawler’s size says nothing about how many pages this one must fetch.

whiteboard:
  fetch:
    ask: An operator submits two seed URLs per second, each on a new host, and expects an acknowledgement within 1 s. You must fetch each page within 5 s, if the host’s robots.txt allows it. A host may get at most one request per second, and answers in about 100 ms. How does a seed become a stored page?
    change: I have drawn a service, and a database with a row for each URL and each host. Pages have no links yet.
    approaches:
      dispatcher:
        from: read-for-each-link
        say: I store the seed and acknowledge it. A dispatcher queues the hosts that are due. One visit reads robots.txt, and makes the host due again a second later for the page.
        tradeOff: The wait is a time in a row, so it occupies no worker, and survives a restart. In return, the dispatcher polls the database, and each visit can wait up to 500 ms for it.
        parts: &no-cache
          cache: null
          queue: &fetchers { calls: [{ to: db }, { to: web }] }
          db: { shards: 1 }
        handlers:
          - &without-cache { replace: '{ db, cache }', with: '{ db }' }
      sleeping-worker:
        from: read-for-each-link
        say: I store the seed, publish a message and acknowledge. A worker reads robots.txt and then sleeps for a second, so that it can fetch the page if that is allowed.
        tradeOff: Nothing polls, and the work starts at once. But each seed occupies a worker for over a second, most of it asleep, so the number of workers has to grow with the rate of seeds.
        parts:
          cache: null
          queue-2: null
          api: { calls: [{ to: db }, { to: queue }] }
          queue: { batch: 1, calls: [{ to: db }, { to: web }] }
          db: { shards: 1 }
        handlers:
          - *without-cache
          - { replace: 'seed({ url }, { db })', with: 'seed({ url }, { db, queue })' }
          - {
              replace: '[normalise(url)], db);',
              with: '[normalise(url)], db); await queue.publish(new URL(url).host);',
            }
          - &visit-twice
            replace: 'export default {'
            with: |-
              async function visitTwice(host: string, context: QueueContext): Promise<void> {
                await visit(host, context);
                await new Promise((resolve) => setTimeout(resolve, delayMs + 1));
                await visit(host, context);
              }
              export default {
          - { replace: '=> visit(host, context)', with: '=> visitTwice(host, context)' }
      robots-is-free:
        from: read-for-each-link
        say: I store the seed and acknowledge it. Twice a second, a dispatcher queues the hosts that are due. A host is due for its page once its robots.txt has been read.
        tradeOff: The request for robots.txt is a request to the host too. The page follows it at the dispatcher’s next run, about half a second later.
        fails: seeds
        rule: polite
        parts: *no-cache
        handlers:
          - *without-cache
          - { replace: 'dayMs, freeAt, dueAt: freeAt', with: 'dayMs, freeAt, dueAt: Date.now()' }
      in-the-request:
        from: read-for-each-link
        say: The service reads robots.txt, observes the host’s delay, and stores the page if it is allowed. It then acknowledges the seed, so this rate needs no queue.
        tradeOff: The crawl is polite, but the operator waits for all of it. Two requests with a second between them cannot finish within 1 s, however many instances you run.
        fails: seeds
        parts:
          cache: null
          queue: null
          queue-2: null
          api: { calls: [{ to: db }, { to: web }] }
          db: { shards: 1 }
        handlers:
          - *without-cache
          - *visit-twice
          - { replace: 'seed({ url }, { db })', with: 'seed({ url }, { db, web })' }
          - replace: '[normalise(url)], db);'
            with: '[normalise(url)], db); await visitTwice(new URL(url).host, { db, web });'

  correct:
    ask: Pages now link to each other, and one home page reveals eight more pages of its host at once. Most take 100 ms to download, but some take 1.5 s. You run several fetchers. Each URL must be fetched once, and requests to a host must be at least 1 s apart. How do the fetchers share the work?
    change: In each of these designs, links are normalised and checked against the table of URLs. A host has a budget of 20 pages, which stops an endless calendar.
    approaches:
      lease-the-host:
        from: read-for-each-link
        say: A fetcher claims a host for 5 s with a conditional write, and fetches one URL. When it has stored the page, it makes the host due a second later.
        tradeOff: The lease outlasts the slowest page, so a host has one fetcher at a time, and a pause after each request. Each page costs two more writes, and a host gets less than one request per second.
        parts: *no-cache
        handlers: [*without-cache]
      one-second-claim:
        from: read-for-each-link
        say: A fetcher claims a host for 1 s with a conditional write, since that is the required gap, and fetches one URL. It marks the URL as done when the page is stored.
        tradeOff: The requests are a second apart, but a slow download outlasts its claim. Its URL is still due, so a second fetcher takes the host and downloads the same page.
        fails: links
        rule: only-due
        parts:
          cache: null
          queue: *fetchers
          queue-2: { everyMs: 200 }
          db: { shards: 1 }
        handlers:
          - *without-cache
          - { replace: leaseMs = 5_000, with: leaseMs = 1_000 }
      pages-in-batches:
        from: read-for-each-link
        say: A fetcher claims a host for 5 s, and fetches up to three of its URLs in turn, which saves two claims in three. The host then rests for one second per page.
        tradeOff: The average is below one request per second, but the limit is on each gap. Within a batch, the host gets its next request as soon as the previous page is stored.
        fails: links
        rule: polite
        parts: *no-cache
        handlers:
          - *without-cache
          - { replace: 'release(host: string, db: Db)', with: 'release(host: string, db: Db, pages: number)' }
          - replace: "limit: 1 });\n    const freeAt = Date.now() + delayMs;"
            with: 'limit: 1 }); const freeAt = Date.now() + Math.max(1, pages) * delayMs;'
          - replace: "const due = await nextUrl(row, db);\n  if (due) await crawl(host, due, context);"
            with: |-
              let pages = 0;
              for (; pages < 3; pages += 1) {
                const due = await nextUrl(row, db);
                if (!due) break;
                await crawl(host, due, context);
              }
          - { replace: 'await release(host, db);', with: 'await release(host, db, pages);' }

  scale:
    ask: You now fetch 42 pages per second from dozens of small sites. Each page has about 50 links, nearly all to the same few portals, whose URLs you already know. Every row that the database examines or writes takes about 5 ms of CPU, and your $1,400 a month buys at most ten database cores. How do you find out which links are new?
    approaches:
      urls-and-hosts:
        say: I look up a page’s links in a cache of known URLs. Those that miss go to the database in one query per host, and are then added to the cache for other pages.
        tradeOff: The cache answers for the links that most pages share, and the table remains the exact record. You pay for a cache node, and the database gets every link again if the cache is lost.
      document-per-host:
        say: I keep a host’s URLs and its lease in one row, so one read checks all the links to that host. Scheduled workers fetch, and put the texts in an object store.
        tradeOff: A page’s 50 links take about four reads, and need no cache. But every visit rewrites the whole row, which would not suit a host with a million URLs.
      read-for-each-link:
        say: I shard the table of URLs by host, and group a page’s links the same way. One query by primary key then checks each group on a single shard.
        tradeOff: Grouping saves round trips, but the database still examines 2,100 rows per second. That alone takes more than ten cores, and each portal’s share falls on one shard.
        fails: normal
      queue-the-links:
        from: read-for-each-link
        say: Fetchers publish each page’s links to a queue, and never wait for the check. Separate workers look the links up in the sharded table, and add just the new ones.
        tradeOff: A queue absorbs a burst, but this load is constant. The workers fall behind, and more of them cannot help, because examining 2,100 rows per second takes more than ten database cores.
        fails: normal
        parts:
          cache: null
          queue: { workers: 2, calls: [{ to: db }, { to: queue-3 }, { to: web }] }
          queue-3: { title: Link checkers, workers: 1, batch: 20, calls: [{ to: db }] }
        handlers:
          - *without-cache
          - { replace: 'addLinks(response.links, context)', with: context.queue3.publish(response.links) }
          - replace: // The fetchers.
            with: |-
              async queue3(pages: string[][], context) {
                for (const links of pages) await addLinks(links, context);
              },

  survive:
    ask: For 4 s, every call to the web fails. Later, a fetcher crashes just after a download, with the page’s text and links in its memory. Every page must still be crawled, at most 15 s late for each failure. How does the crawl recover?
    approaches:
      progress-last:
        from: urls-and-hosts
        say: I store a page’s links first, and then its text and next due time. I do nothing after an error or a crash, so the host has to wait until its lease expires.
        tradeOff: A URL stays due until its results are durable, so one mechanism covers every failure. Each failure leaves the host idle for up to 5 s, and a page may be downloaded twice.
      lock-and-release:
        from: urls-and-hosts
        say: I store the links first, and replace the lease with a lock, so nothing expires during a slow fetch. The fetcher releases it after a success or any error.
        tradeOff: A fetcher that has crashed runs no error handler. Its hosts stay locked, and none of their pages is fetched again.
        fails: crashes
        rule: progress
        handlers:
          - {
              replace: '{ freeAt: now + leaseMs, dueAt: now + leaseMs }',
              with: '{ freeAt: never, dueAt: never }',
            }
          - {
              replace: if (robots.status === 503) return;,
              with: "if (robots.status === 503) throw new Error('503');",
            }
          - {
              replace: '=> visit(host, context)',
              with: '=> visit(host, context).catch(() => release(host, context.db))',
            }
      failure-as-missing:
        from: urls-and-hosts
        say: I store the links first, and a lease expires if its fetcher crashes. A download that fails counts as a missing page, which keeps dead URLs from blocking a host.
        tradeOff: A failed call says nothing about the page. Each URL that is tried during the outage is recorded as missing, and is not due again for a week.
        fails: network-outage
        rule: progress
        handlers:
          - {
              replace: 'web.fetch({ url })',
              with: 'web.fetch({ url }).catch(() => ({ status: 404 as const }))',
            }

  every-fault:
    ask: A fetcher finds a new link. Its host may be idle until next week’s recrawl, or another fetcher may be visiting it right now. The link must be fetched within seconds, and politely, although any call can fail or be delayed. What do you write, and in which order?
    approaches:
      commit-then-cache:
        from: urls-and-hosts
        say: One transaction adds the URL, and makes its host due at the end of its last lease or delay. The cache is optional, so I add the URL to it afterwards.
        tradeOff: A stored URL always has a host that will be visited, and the cache knows only stored URLs, so losing an entry costs a read. Two fetchers that find the same link may both run the transaction.
      seen-before-stored:
        say: I add the URL to the cache first, so other fetchers skip it. One transaction then adds the URL, and makes its host due when its last lease or delay ends.
        tradeOff: If the transaction fails, the page is fetched again, but the cache says that its link is known. The link never reaches the table, and is not crawled.
        fails: every-fault
        rule: progress
      wake-at-once:
        say: One transaction adds the URL and sets its host’s due time to now, so the dispatcher finds it on its next run. The cache learns of the URL after the commit.
        tradeOff: The due time is also what keeps other fetchers away. Resetting it cuts short the host’s lease or delay, and the host gets its next request too early.
        fails: every-fault
        rule: polite
      urls-only:
        from: urls-and-hosts
        say: One transaction adds the URL as due now, and a row for its host if there is none. A visit takes the URL that is due first. I update the cache last.
        tradeOff: The dispatcher looks for hosts that are due, not for URLs. An idle host keeps its due time, so the new link waits until next week’s recrawl.
        fails: every-fault
        rule: progress
        handlers:
          - { replace: await tx.hosts.put(, with: if (!stored) await tx.hosts.put( }
