import { useState } from 'preact/hooks';
import { loadWithRetry } from '../../client/loading/load-with-retry.ts';

interface Patience {
  /** What is missing, in words, while something is waited for. */
  trouble: string | undefined;
  waitFor: (load: () => Promise<unknown>, signal: AbortSignal) => Promise<void>;
}

/** Lets a run wait for its files, as in a tunnel, instead of failing. */
export function usePatience(): Patience {
  const [trouble, say] = useState<string>();
  return {
    trouble,
    async waitFor(load, signal) {
      await loadWithRetry('The simulation', load, say, signal);
      say(undefined);
    },
  };
}
