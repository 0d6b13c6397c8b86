import type { Source } from '../../figures/live/source.ts';
import type { Measured, Run } from '../model/play.ts';

type Later<Answer> = Extract<Source<Run, Answer>, { ask: unknown }>;

/** What was measured, and for which run: the reader may have changed something since. */
export interface Answer {
  to: string;
  measured: Measured;
}
export const keyOf = (run: Run): string => JSON.stringify(run);

/** So many runs are kept, the latest. */
const most = 60;

/** Asks for each run once: what was measured before, as `first` at build time, is answered without running it again. */
export function remembered(source: Later<Measured>, first: Answer): Later<Answer> {
  const answers = new Map([[first.to, first]]);
  return {
    ask: async (run, signal) => {
      const to = keyOf(run);
      const before = answers.get(to);
      if (before) return { trace: before };
      const played = await source.ask(run, signal);
      if ('failure' in played) return played;
      const answer = { to, measured: played.trace };
      answers.set(to, answer);
      const [oldest] = answers.keys();
      if (answers.size > most && oldest !== undefined) answers.delete(oldest);
      return { trace: answer };
    },
  };
}
