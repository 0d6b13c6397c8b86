/**
 * Whether this browser is one of Apple's, which delete all that a site has stored after seven days of use without a visit:
 * https://webkit.org/blog/10218/full-third-party-cookie-blocking-and-more/. A site on the home screen is spared.
 */
export const evictsStorageAfterAWeek = (): boolean =>
  navigator.vendor.startsWith('Apple') && !matchMedia('(display-mode: standalone)').matches;

/** Asks the browser to delete nothing of the site's when it needs room. It may ask the learner, or decide by itself. */
export const requestPersistentStorage = (): void => void navigator.storage?.persist?.().catch(() => false);
