import type { Handlers } from './design';

/** The one spelling of a URL that the crawler stores. `URL` converts the host to lower case. */
function normalise(link: string): string {
  const url = new URL(link);
  const trackers = [...url.searchParams.keys()].filter((name) => name.startsWith('utm_'));
  for (const name of trackers) url.searchParams.delete(name);
  return url.origin + url.pathname + url.search;
}

export default {
  async seed({ url }, { db }) {
    // Add normalise(url) to the frontier, unless it is known.
  },

  async page({ url }, { db }) {
    // Look up the text that the crawler has stored.
    return null;
  },

  // Add a queue with a schedule. Its handler finds the work that is due, and calls web.robots and web.fetch.
  // async queue(messages, { db, web }) {},
} satisfies Handlers;
