import { countFrom, mostIn, second } from './rule.ts';
import type { Input } from './trace.ts';

export const names = { bucket: 'Token bucket', window: 'Sliding window' } as const;

const seconds = (ms: number): string => `${(ms / second).toFixed(2)} s`;

/** A sentence on how many requests each limiter allowed within the frame. */
export function sentenceOf(
  input: Input,
  from: number,
  counter: readonly boolean[],
  own: readonly boolean[],
): string {
  const [byCounter, byOwn] = [counter, own].map((allowed) => countFrom(from, input.times, allowed));
  const limiter = names[input.kind].toLowerCase();
  const frame = `From ${seconds(from)} to ${seconds(from + second)}`;
  return `${frame} the counter lets ${byCounter} through, and the ${limiter} ${byOwn}. ${ruleOf(input)}`;
}

function ruleOf(input: Input): string {
  const most = `No second may have more than ${mostIn(input)}`;
  return input.kind === 'window'
    ? `${most}.`
    : `${most}: ${input.burst} at once, and ${input.limit} that flow back.`;
}

/** Describes the wrong decision for the request at `index`. */
export function faultOf({ times }: Input, place: number, isAllowed: boolean): string {
  const what = isAllowed ? 'lets a request through that does not fit' : 'refuses a request that fits';
  return `At ${seconds(times[place] as number)} the limiter ${what}.`;
}
