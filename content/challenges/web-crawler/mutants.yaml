urls-and-hosts:
  drop guard on added.length in addUrls: The host gets a visit that finds nothing to fetch.
  do not await Promise.allSettled of cache.set in addLinks: The cache only saves reads.
  swallow cache.set in addLinks: The cache only saves reads.
  swallow db.urls.query in nextUrl: The URL stays due, so the host is visited again.
  drop guard on row in nextUrl: The visit throws instead, and the host is due again when its lease expires.
  do not await db.urls.update in nextUrl: The loop finds the URL again until it is retired.
  swallow db.urls.update in nextUrl: The loop finds the URL again until it is retired.
  do not await db.hosts.update in readRules: The host is due again when its lease expires.
  swallow db.hosts.update in readRules: The host is due again when its lease expires.
  do not await context.db.transaction in crawl: The commit arrives within the host’s delay. If it fails, the URL stays due.
  swallow context.db.transaction in crawl: The URL stays due, and is fetched again at the host’s next turn.
  split context.db.transaction in crawl: A failure leaves one page uncounted, and `page-budget` allows ten more than the design’s 20.
  do not await db.transaction in release: The host is due again when its lease expires.
  swallow db.transaction in release: The host is due again when its lease expires.
  take 0 for no next.dueAt in release: No due time is 0.
  swallow db.hosts.update in visit: Without a confirmed lease, the visit ends.
  swallow db.hosts.get in visit: The visit throws instead, and the host is due again when its lease expires.
  swallow readRules in visit: The host is due again when its lease expires.
  swallow nextUrl in visit: The URL stays due, so the host is visited again.
  drop guard on due in visit: The visit throws instead, and the host is due again when its lease expires.
  swallow crawl in visit: The URL stays due, and is fetched again at the host’s next turn.
  do not await release in visit: The host is due again when its lease expires.
  swallow release in visit: The host is due again when its lease expires.
  do not await Promise.allSettled of visit in queue: The lease, not the message, brings back a visit that is lost.
  swallow visit in queue: '`Promise.allSettled` ignores the error anyway.'
  swallow db.hosts.query in queue2: The host stays due, so the next tick finds it.
  do not await Promise.all of queue.publish in queue2: The host stays due, so the next tick finds it.
  swallow queue.publish in queue2: The host stays due, so the next tick finds it.

document-per-host:
  take 0 for no nextUrl in dueTimeOf: No due time is 0.
  do not await updateSite in readRules: The host is due again when its lease expires.
  swallow updateSite in readRules: The host is due again when its lease expires.
  do not await updateSite in crawl: The host is due again when its lease expires.
  swallow updateSite in crawl: The host is due again when its lease expires.
  swallow readRules in visit: The host is due again when its lease expires.
  swallow crawl in visit: The host is due again when its lease expires.
  swallow updateSite in visit: Without a confirmed lease, the visit ends.
  drop guard on leased in visit: The next line throws, which ends the visit too.
  swallow context.db.sites.query in queue: The host stays due, so the next tick finds it.
  do not await Promise.allSettled of visit in queue: The host is due again when its lease expires.
  swallow visit in queue: '`Promise.allSettled` ignores the error anyway.'
  drop guard on added.length in addLinks: The document is written back with the same frontier.
