import type { Handlers, QueueContext } from './design';

type Db = QueueContext['db'];
type Host = { host: string; disallow: string[]; pages: number };
type DueUrl = { url: string; isCounted: boolean };

const delayMs = 1_000;
const leaseMs = 5_000;
const retryMs = 5_000;
const dayMs = 24 * 3_600_000;
const recrawlMs = 7 * dayMs;
const pageBudget = 20;
const never = Number.MAX_SAFE_INTEGER;

/** The one spelling of a URL that the crawler stores. `URL` converts the host to lower case. */
function normalise(link: string): string {
  const url = new URL(link);
  const trackers = [...url.searchParams.keys()].filter((name) => name.startsWith('utm_'));
  for (const name of trackers) url.searchParams.delete(name);
  return url.origin + url.pathname + url.search;
}

function groupByHost(urls: string[]): [host: string, urls: string[]][] {
  const groups = new Map<string, string[]>();
  for (const url of urls) {
    const { host } = new URL(url);
    groups.set(host, [...(groups.get(host) ?? []), url]);
  }
  return [...groups];
}

function isAllowed(url: string, disallow: string[]): boolean {
  const { pathname } = new URL(url);
  return !disallow.some((prefix) => pathname.startsWith(prefix));
}

/** Adds the URLs that are new, and makes their host due as soon as it is free. */
async function addUrls(host: string, urls: string[], db: Db): Promise<void> {
  await db.transaction(async (tx) => {
    const known = await tx.urls.query({ host, url: { in: urls } });
    const added = urls.filter((url) => !known.some((row) => row.url === url));
    if (added.length === 0) return;
    await tx.urls.put(added.map((url) => ({ host, url, dueAt: Date.now(), isCounted: false })));
    const stored = await tx.hosts.get({ host });
    const row = stored ?? { host, freeAt: Date.now(), disallow: [], rulesExpireAt: 0, pages: 0 };
    await tx.hosts.put({ ...row, dueAt: row.freeAt });
  });
}

/** The cache only saves reads. It learns of a URL after the database has it. */
async function addLinks(links: string[], { db, cache }: QueueContext): Promise<void> {
  const urls = [...new Set(links.map(normalise))];
  const seen = await cache.getMany(urls).catch(() => []);
  const unseen = urls.filter((_, position) => !seen[position]);
  await Promise.all(groupByHost(unseen).map(([host, group]) => addUrls(host, group, db)));
  await Promise.allSettled(unseen.map((url) => cache.set(url, true)));
}

/** Finds the host's next URL. Those that must not be fetched keep their rows, but are never due again. */
async function nextUrl({ host, disallow, pages }: Host, db: Db): Promise<DueUrl | undefined> {
  while (true) {
    const [row] = await db.urls.query({ host, dueAt: { lte: Date.now() } }, { orderBy: 'dueAt', limit: 1 });
    if (!row) return undefined;
    const isInBudget = row.isCounted || pages < pageBudget;
    if (isInBudget && isAllowed(row.url, disallow)) return row;
    await db.urls.update({ host, url: row.url }, { dueAt: never });
  }
}

async function readRules(host: string, { db, web }: QueueContext): Promise<void> {
  const robots = await web.robots({ host });
  // The host is due again when its lease expires.
  if (robots.status === 503) return;
  const disallow = robots.status === 200 ? robots.disallow : [];
  const freeAt = Date.now() + delayMs;
  await db.hosts.update({ host }, { disallow, rulesExpireAt: Date.now() + dayMs, freeAt, dueAt: freeAt });
}

/** The URL stays due until its links are in the frontier. */
async function crawl(host: string, { url, isCounted }: DueUrl, context: QueueContext): Promise<void> {
  const response = await context.web.fetch({ url });
  if (response.status === 200) await addLinks(response.links, context);
  const text = response.status === 200 ? response.text : null;
  const outcome =
    response.status === 503 ? { dueAt: Date.now() + retryMs } : { dueAt: Date.now() + recrawlMs, text };
  await context.db.transaction(async (tx) => {
    await tx.urls.update({ host, url }, { ...outcome, isCounted: true });
    if (!isCounted) await tx.hosts.increment({ host }, { pages: 1 });
  });
}

/** Ends the lease. Without a transaction, a URL that arrives between the two calls would wait for a week. */
async function release(host: string, db: Db): Promise<void> {
  await db.transaction(async (tx) => {
    const [next] = await tx.urls.query({ host }, { orderBy: 'dueAt', limit: 1 });
    const freeAt = Date.now() + delayMs;
    await tx.hosts.update({ host }, { freeAt, dueAt: Math.max(freeAt, next?.dueAt ?? never) });
  });
}

/** Leases a host, and sends it one request. If any step fails, the lease expires and the host is due again. */
async function visit(host: string, context: QueueContext): Promise<void> {
  const { db } = context;
  const now = Date.now();
  const lease = { freeAt: now + leaseMs, dueAt: now + leaseMs };
  const isLeased = await db.hosts.update({ host }, lease, { if: { dueAt: { lte: now } } });
  if (!isLeased) return;
  const row = (await db.hosts.get({ host }))!;
  if (row.rulesExpireAt <= now) return readRules(host, context);
  const due = await nextUrl(row, db);
  if (due) await crawl(host, due, context);
  await release(host, db);
}

export default {
  async seed({ url }, { db }) {
    await addUrls(new URL(url).host, [normalise(url)], db);
  },

  async page({ url }, { db }) {
    const row = await db.urls.get({ host: new URL(url).host, url: normalise(url) });
    return row?.text ?? null;
  },

  // The fetchers.
  async queue(hosts: string[], context) {
    await Promise.allSettled(hosts.map((host) => visit(host, context)));
  },

  // The dispatcher, which runs on a schedule.
  async queue2(_, { db, queue }) {
    const due = await db.hosts.query({ dueAt: { lte: Date.now() } });
    await Promise.all(due.map(({ host }) => queue.publish(host)));
  },
} satisfies Handlers;
