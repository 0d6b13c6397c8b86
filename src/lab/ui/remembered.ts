import type { Source } from '../../figures/live/source.ts';
import type { Measured, RunConfig } from '../model/play.ts';

type AsyncSource<Answer> = Extract<Source<RunConfig, Answer>, { ask: unknown }>;

/** What was measured, and for which run: the reader may have changed something since. */
export interface KeyedMeasurement {
  key: string;
  measured: Measured;
}
export const keyOf = (run: RunConfig): string => JSON.stringify(run);

/** So many runs are kept, the latest. */
const maxCachedRuns = 60;

/** Asks for each run once: what was measured before, as `first` at build time, is answered without running it again. */
export function memoised(
  source: AsyncSource<Measured>,
  first: KeyedMeasurement,
): AsyncSource<KeyedMeasurement> {
  const cache = new Map([[first.key, first]]);
  return {
    ask: async (run, signal) => {
      const key = keyOf(run);
      const cached = cache.get(key);
      if (cached) return { trace: cached };
      const played = await source.ask(run, signal);
      if ('failure' in played) return played;
      const entry = { key, measured: played.trace };
      cache.set(key, entry);
      const [oldest] = cache.keys();
      if (cache.size > maxCachedRuns && oldest !== undefined) cache.delete(oldest);
      return { trace: entry };
    },
  };
}
