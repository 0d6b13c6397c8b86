# yaml-language-server: $schema=../impostors.schema.json
deletes-while-iterating:
  stage: deduplicate
  test: removes fragments and tracking parameters
  belief: Parameters can be deleted while iterating over them.
  edits:
    crawler.ts:
      - find: '[...url.searchParams.keys()]'
        put: 'url.searchParams.keys()'

lower-cases-everything:
  stage: deduplicate
  test: keeps what can distinguish two pages
  belief: URLs are case-insensitive.
  edits:
    crawler.ts:
      - find: 'return url.href;'
        put: 'return url.href.toLowerCase();'

marks-when-fetched:
  stage: deduplicate
  test: requests each URL once
  belief: A URL counts as seen once it has been fetched.
  edits:
    crawler.ts:
      - find: 'host.seen.add(url);'
        put: ''
      - find: 'const page = await fetchPolitely(host, url);'
        put: |-
          host.seen.add(url);
          const page = await fetchPolitely(host, url);

delay-from-request:
  stage: politeness
  test: counts the delay from the response
  belief: The delay is the time between the starts of two requests.
  edits:
    crawler.ts:
      - find: 'const page = await withConnection('
        put: |-
          const startedAt = now();
          const page = await withConnection(
      - find: 'host.readyAt = now() + delayMs;'
        put: 'host.readyAt = startedAt + delayMs;'

one-request-at-a-time:
  stage: politeness
  test: does not let a slow host hold up the others
  belief: A polite crawler sends one request at a time.
  edits:
    crawler.ts:
      - find: 'createPool(maxConnections)'
        put: 'createPool(Math.min(1, maxConnections))'

sleeps-on-a-connection:
  stage: politeness
  test: frees the connection during a delay
  belief: A worker can take a URL and then wait for its host.
  edits:
    crawler.ts:
      - find: 'await sleep(Math.max(0, host.readyAt - now()));'
        put: ''
      - find: '() => fetchPage(url)'
        put: '() => sleep(Math.max(0, host.readyAt - now())).then(() => fetchPage(url))'

forgets-idle-hosts:
  stage: politeness
  test: remembers the delay of a host whose queue was empty
  belief: A host with an empty queue needs no delay.
  edits:
    crawler.ts:
      - find: 'host.isActive = false;'
        put: |-
          host.isActive = false;
          host.readyAt = now();

budget-of-successes:
  stage: traps
  test: charges seeds and failed URLs to the budget
  belief: The budget limits the pages that are stored.
  edits:
    crawler.ts:
      - find: 'host.seen.size >= maxUrlsPerHost'
        put: 'crawled.filter((done) => new URL(done).hostname === name).length >= maxUrlsPerHost'

linear-backoff:
  stage: traps
  test: doubles the pause after each failure
  belief: Twice the attempt number is exponential backoff.
  edits:
    crawler.ts:
      - find: '2 ** attempt'
        put: '2 * attempt'

no-pause-after-giving-up:
  stage: traps
  test: pauses the whole host, even after the last attempt
  belief: Backoff only matters to the URL that is retried.
  edits:
    crawler.ts:
      - find: 'if (page?.status !== 200) continue;'
        put: |-
          if (!page) host.readyAt = now() + delayMs;
          if (page?.status !== 200) continue;

short-retry-after-wins:
  stage: traps
  test: obeys a longer Retry-After
  belief: Retry-After replaces the backoff.
  edits:
    crawler.ts:
      - find: 'Math.max(delayMs * 2 ** attempt, page?.retryAfterMs ?? 0)'
        put: '(page?.retryAfterMs ?? delayMs * 2 ** attempt)'

fixed-delay:
  stage: politeness
  test: is polite and never idle on random sites
  belief: A pause of 100 ms is polite enough for every host.
  edits:
    crawler.ts:
      - find: 'now() + delayMs;'
        put: 'now() + 100;'

host-by-suffix:
  stage: politeness
  test: is polite and never idle on random sites
  belief: A name that ends with a known host, apart from www, is the same site.
  edits:
    crawler.ts:
      - find: 'const name = new URL(url).hostname;'
        put: |-
          const { hostname } = new URL(url);
          const name = [...hosts.keys()].find((known) => !hostname.startsWith('www.') && hostname.endsWith(known)) ?? hostname;

lists-the-failures:
  stage: traps
  test: retries temporary failures only
  belief: The temporary failures are 429, 500 and 503.
  edits:
    crawler.ts:
      - find: 'page.status !== 429 && page.status < 500'
        put: '![429, 500, 503].includes(page.status)'

remembers-recent-urls:
  stage: deduplicate
  test: still knows the first URL after 300 others
  belief: Links lead back only to recent pages.
  edits:
    crawler.ts:
      - find: host.seen.has(url)
        put: '[...host.seen].slice(-100).includes(url)'

drops-empty-parameters:
  stage: deduplicate
  test: keeps what can distinguish two pages
  belief: A parameter without a value has no effect.
  edits:
    crawler.ts:
      - find: name.startsWith('utm_')
        put: name.startsWith('utm_') || !url.searchParams.get(name)

at-most-1000-queued:
  stage: deduplicate
  test: follows all 1,200 links of a site map
  belief: A URL that does not fit in the queue will be found again.
  edits:
    crawler.ts:
      - find: host.queue.push(url);
        put: if (host.queue.length < 1_000) host.queue.push(url);
