import { useState } from 'preact/hooks';
import { whenLoaded } from '../../client/loading/when-loaded.ts';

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
      await whenLoaded('The simulation', load, say, signal);
      say(undefined);
    },
  };
}
