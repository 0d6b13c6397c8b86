/**
 * Apple's browsers delete a site's storage after seven days of use without a visit, unless the site is on the home
 * screen: https://webkit.org/blog/10218/full-third-party-cookie-blocking-and-more/
 */
export const evictsStorageAfterAWeek = (): boolean =>
  navigator.vendor.startsWith('Apple') && !matchMedia('(display-mode: standalone)').matches;

/** Asks the browser not to evict the site's storage when space is low. The browser may prompt the learner. */
export const requestPersistentStorage = (): void => void navigator.storage?.persist?.().catch(() => false);
