/** The simulated sites: the responses of each host. */
import type { PageResponse, RobotsResponse } from '../api.ts';

export interface Page {
  text?: string;
  /** A link that starts with a slash is to the same host. */
  links?: string[];
  isSlow?: boolean;
  /** How many more requests get a 503. */
  failures?: number;
}

export interface Site {
  /** By path and query. Any other page is not found. */
  pages: Record<string, Page>;
  /** Without it, the host has no `robots.txt`. */
  disallow?: string[];
  /** How many more requests for `robots.txt` get a 503. */
  robotsFailures?: number;
}

/** A normalised URL and its parts. `path` includes the query. */
export interface Address {
  url: string;
  host: string;
  path: string;
}

/** The home pages of the hosts in the stories. */
export const home = 'https://a.example/';
export const otherHome = 'https://b.example/';

export function parseUrl(link: string): Address {
  const [, name = '', pathname = '', query = ''] = /^https:\/\/([^/?#]+)([^?#]*)\??([^#]*)/.exec(link) ?? [];
  const host = name.toLowerCase();
  const parameters = query.split('&').filter((each) => each !== '' && !each.startsWith('utm_'));
  const path = parameters.length > 0 ? `${pathname}?${parameters.join('&')}` : pathname;
  return { url: host === '' ? link : `https://${host}${path}`, host, path };
}

export function isForbidden(path: string, disallow: readonly string[] = []): boolean {
  return disallow.some((prefix) => path.startsWith(prefix));
}

export function servePage(site: Site, { host, path }: Address): PageResponse {
  const page = site.pages[path];
  if (!page) return { status: 404 };
  if (page.failures) {
    page.failures -= 1;
    return { status: 503 };
  }
  const links = (page.links ?? []).map((link) => (link.startsWith('/') ? `https://${host}${link}` : link));
  return { status: 200, text: page.text ?? `Text of ${host}${path}`, links };
}

export function serveRobots(site: Site): RobotsResponse {
  if (site.robotsFailures) {
    site.robotsFailures -= 1;
    return { status: 503 };
  }
  return site.disallow ? { status: 200, disallow: site.disallow } : { status: 404 };
}

/** Such as `/item/1`, `/item/2` and so on. */
export function numbered(prefix: string, length: number): string[] {
  return Array.from({ length }, (_, index) => `${prefix}${index + 1}`);
}

/** A home page with links to pages that have none. */
export function catalogue(paths: string[] = []): Site {
  const leaves = Object.fromEntries(paths.map((path) => [path, {}]));
  return { pages: { '/': { links: paths }, ...leaves } };
}

/** A crawler trap: each month links to the next, far beyond the page budget. */
export function calendar(): Site {
  const paths = ['/', ...numbered('/?month=', 120)];
  const months = paths.map((path, month): [string, Page] => [path, { links: [`/?month=${month + 1}`] }]);
  return { pages: Object.fromEntries(months) };
}

/** Three pages with a cycle, other spellings and a forbidden link. Each page also has the links in `footer`. */
export function shop(footer: string[] = [], isSlow = false): Site {
  return {
    disallow: ['/cart'],
    pages: {
      '/': { links: [...footer, '/bikes', '/bikes#prices', '/cart'] },
      '/bikes': { links: [...footer, '/', '/about'], isSlow },
      '/about': { links: [...footer, '/bikes?utm_source=about'] },
    },
  };
}
