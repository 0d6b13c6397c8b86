import type { Alarm } from '../../../src/figures/cluster/played.ts';
import type { Trace } from '../../../src/kit/sim/trace.ts';
import { hasWhatItCommits, majorityHasIt, readsWhatWasWritten, staysCommitted } from './rules.ts';

/** The first violation of each invariant, in time order. */
export const judge = (trace: Trace): readonly Alarm[] => {
  const rules = [hasWhatItCommits(), majorityHasIt(trace), staysCommitted(), readsWhatWasWritten()];
  const alarms = rules.flatMap((rule): Alarm[] => {
    for (const event of trace.events) {
      const broken = rule(event);
      if (broken) return [{ at: event.at, ...broken }];
    }
    return [];
  });
  return alarms.sort((a, b) => a.at - b.at);
};
