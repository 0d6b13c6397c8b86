/**
 * In the first seconds of a visit the type checker starts and the site's files are stored, and on two cores a verdict takes twice
 * as long beside them. So they wait for it, but never for long.
 */
const name = 'lockstep:first';
const mostMs = 2_000;

/** There are none over plain http. */
const locks = (): LockManager | undefined => globalThis.navigator?.locks;

let ahead: Promise<unknown> = Promise.resolve();

/** Has background work wait until `work`, which it returns, is over. */
export function goFirst<T>(work: Promise<T>): Promise<T> {
  const over = Promise.race([Promise.allSettled([work]), new Promise((done) => setTimeout(done, mostMs))]);
  ahead = ahead.then(() => over);
  locks()
    ?.request(name, () => over)
    .catch(() => undefined);
  return work;
}

/** Waits for what goes first in this page. Callers go on in the order in which they came. */
export const giveWay = (): Promise<unknown> => ahead;

/** Waits for what goes first in any page of the site; with a limit of its own, as that page may be put to sleep. */
export async function giveWayToPages(): Promise<void> {
  await locks()
    ?.request(name, { mode: 'shared', signal: AbortSignal.timeout(mostMs) }, () => undefined)
    .catch(() => undefined);
}
