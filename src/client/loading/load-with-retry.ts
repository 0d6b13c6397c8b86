import { askForNewPage } from './renewal.ts';
import { isGone, notFetched, notImported } from './fetch-file.ts';

const [firstPauseMs, longestPauseMs] = [500, 10_000];
const renews = 'The page will load itself again in a quiet moment.';

/**
 * Calls `load` until its files have come. Meanwhile `say` hears that `what` ("The editor") is missing and why, each reason
 * once; while a file is gone from the host, a new page is asked for. Gives undefined if `signal` ends the waiting, or if `load`
 * fails in a way that waiting does not mend.
 */
export async function whenLoaded<T>(
  what: string,
  load: () => Promise<T>,
  say: (trouble: string) => void,
  signal?: AbortSignal,
): Promise<T | undefined> {
  const waiting = new AbortController();
  let said: string | undefined;
  try {
    for (let pauseMs = firstPauseMs; !signal?.aborted; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
      const outcome = await load().then(
        (loaded) => ({ loaded }),
        (error: Error) => ({ error }),
      );
      if (signal?.aborted) break;
      if ('loaded' in outcome) return outcome.loaded;
      const { error } = outcome;
      if (error.message !== said) say(troubleWith(what, error));
      if (error.name !== notFetched) return void console.error(error);
      if (error.message !== said && isGone(error)) askForNewPage(waiting.signal);
      said = error.message;
      await pause(pauseMs, signal);
    }
    return undefined;
  } finally {
    waiting.abort();
  }
}

function troubleWith(what: string, error: Error): string {
  if (error.name === notImported) return `${what} could not be loaded yet. ${renews}`;
  if (error.name !== notFetched) return `${what} could not be loaded. Reload the page to try again.`;
  return `${what} could not be loaded yet. ${error.message} ${isGone(error) ? renews : 'The page keeps trying.'}`;
}

/** Ends early when the browser says that the network is back. */
function pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      removeEventListener('online', end);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    addEventListener('online', end);
    signal?.addEventListener('abort', end);
  });
}
