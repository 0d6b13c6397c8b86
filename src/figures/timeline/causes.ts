import type { Arrow } from '../../kit/sim/timeline.ts';
import type { TraceModel } from './model.ts';

/** Whether an arrow is in the causal past of the event at `index`, or is sent or ended by that event. */
export const leadsTo =
  ({ precedes }: TraceModel, place: number) =>
  ({ sending, ending, fate }: Arrow): boolean =>
    sending === place ||
    ending === place ||
    (fate === 'arrived' && ending !== undefined && precedes(ending, place));

/** For each node, the time in ms of its last event in the causal past of the event at `index`. */
export const knownOf = (
  { trace, times, precedes }: TraceModel,
  place: number,
): ReadonlyMap<string, number> => {
  const known = new Map<string, number>();
  for (let i = 0; i <= place; i++) {
    const [node, at] = [trace.events[i]?.node, times[i]];
    if (node !== undefined && at !== undefined && (i === place || precedes(i, place))) known.set(node, at);
  }
  return known;
};
