import { useEffect, useState } from 'preact/hooks';
import { loadWithRetry } from './load-with-retry.ts';

/** What `load` gives, from the time that it is wanted; until it has come, why `what` ("The figure") is missing. */
export function useLazy<T>(
  what: string,
  load: () => Promise<T>,
  isWanted = true,
): { loaded: T | undefined; trouble: string | undefined } {
  const [loaded, setLoaded] = useState<T>();
  const [trouble, setTrouble] = useState<string>();
  useEffect(() => {
    if (!isWanted || loaded) return undefined;
    const waiting = new AbortController();
    void loadWithRetry(what, load, setTrouble, waiting.signal).then((found) => found && setLoaded(() => found));
    return () => waiting.abort();
  }, [isWanted]);
  return { loaded, trouble: loaded ? undefined : trouble };
}
