import type { Handlers, QueueContext } from './design';

type Db = QueueContext['db'];

/** Everything that the crawler knows about one host. */
interface Site {
  /** The end of a lease, or of the delay after a request. */
  freeAt: number;
  disallow: string[];
  rulesExpireAt: number;
  /** When each known URL is due. */
  frontier: Record<string, number>;
  /** The URLs that count towards the budget. */
  fetched: string[];
}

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

/** The URL that is due first, among those that the rules and the budget allow. */
function nextUrl({ frontier, fetched, disallow }: Site): { url: string; dueAt: number } | undefined {
  const hasBudget = fetched.length < pageBudget;
  return Object.entries(frontier)
    .map(([url, dueAt]) => ({ url, dueAt }))
    .filter(({ url }) => (hasBudget || fetched.includes(url)) && isAllowed(url, disallow))
    .sort((a, b) => a.dueAt - b.dueAt)[0];
}

function dueTimeOf(site: Site): number {
  return Math.max(site.freeAt, nextUrl(site)?.dueAt ?? never);
}

/** Changes a site atomically, and resolves to the result. If `change` returns nothing, nothing is written. */
function updateSite(
  host: string,
  db: Db,
  change: (site: Site) => Partial<Site> | undefined,
): Promise<Site | undefined> {
  return db.transaction(async (tx) => {
    const row = await tx.sites.get({ host });
    const before: Site = row?.site ?? {
      freeAt: 0,
      disallow: [],
      rulesExpireAt: 0,
      frontier: {},
      fetched: [],
    };
    const changes = change(before);
    if (!changes) return undefined;
    const site = { ...before, ...changes };
    await tx.sites.put({ host, dueAt: dueTimeOf(site), site });
    return site;
  });
}

/** One read checks all the links to a host. */
async function addLinks(links: string[], db: Db): Promise<void> {
  for (const [host, urls] of groupByHost(links.map(normalise))) {
    await updateSite(host, db, ({ frontier, rulesExpireAt }) => {
      const added = urls.filter((url) => !(url in frontier));
      if (added.length === 0) return undefined;
      const entries = Object.fromEntries(added.map((url) => [url, Date.now()]));
      // Rules that have expired must not keep a new URL from becoming due.
      const rules = rulesExpireAt <= Date.now() ? { disallow: [] } : {};
      return { frontier: { ...frontier, ...entries }, ...rules };
    });
  }
}

async function readRules(host: string, { db, web }: QueueContext): Promise<void> {
  const robots = await web.robots({ host });
  // The host is due again when its lease expires.
  if (robots.status === 503) return;
  await updateSite(host, db, () => ({
    disallow: robots.status === 200 ? robots.disallow : [],
    rulesExpireAt: Date.now() + dayMs,
    freeAt: Date.now() + delayMs,
  }));
}

/** The URL stays due until its text and its links are stored. */
async function crawl(host: string, url: string, { db, objects, web }: QueueContext): Promise<void> {
  const response = await web.fetch({ url });
  if (response.status === 404) await objects.delete(url);
  if (response.status === 200) {
    await objects.put(url, response.text);
    await addLinks(response.links, db);
  }
  const dueAt = Date.now() + (response.status === 503 ? retryMs : recrawlMs);
  await updateSite(host, db, ({ frontier, fetched }) => ({
    frontier: { ...frontier, [url]: dueAt },
    fetched: [...new Set([...fetched, url])],
    freeAt: Date.now() + delayMs,
  }));
}

/** Leases a host, and sends it one request. If any step fails, the lease expires and the host is due again. */
async function visit(host: string, context: QueueContext): Promise<void> {
  const leased = await updateSite(host, context.db, (site) =>
    dueTimeOf(site) <= Date.now() ? { freeAt: Date.now() + leaseMs } : undefined,
  );
  if (!leased) return;
  if (leased.rulesExpireAt <= Date.now()) return readRules(host, context);
  return crawl(host, nextUrl(leased)!.url, context);
}

export default {
  async seed({ url }, { db }) {
    await addLinks([url], db);
  },

  async page({ url }, { objects }) {
    const text = await objects.get(normalise(url));
    return text ?? null;
  },

  // It runs on a schedule. While one worker waits for a slow page, another takes the next tick.
  async queue(_, context) {
    const due = await context.db.sites.query({ dueAt: { lte: Date.now() } });
    await Promise.allSettled(due.map(({ host }) => visit(host, context)));
  },
} satisfies Handlers;
