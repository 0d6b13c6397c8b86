/**
 * What only a new page mends: a browser never asks again for a module that has failed, and a deployment takes files away.
 * `src/client/offline/recovery/renew.ts` then reloads the page in a quiet moment. Its parts speak to it by events, as they may
 * come from another version of the site: these names stay.
 */

export const renewal = {
  /** Its `detail` is the signal that takes the wish back, if there is one. */
  wanted: 'lockstep:renewal-wanted',
  /** Whoever cancels it puts the reload off. */
  proposed: 'lockstep:renewal-proposed',
  begun: 'lockstep:renewal-begun',
} as const;

/** Asks the page to load itself again; `signal` ends the wish, as when the file has come after all. */
export function askForNewPage(signal?: AbortSignal): void {
  dispatchEvent(new CustomEvent(renewal.wanted, { detail: signal }));
}

/** Keeps the page from reloading itself whenever `isBusy`: something runs, or is stored nowhere else. */
export function holdPage(isBusy: () => boolean): void {
  addEventListener(renewal.proposed, (event) => isBusy() && event.preventDefault());
}

/** Whether a host says that it has no such file; S3 says 403 to those who may not list its files. */
export const saysGone = ({ status }: Response): boolean => [403, 404, 410].includes(status);
