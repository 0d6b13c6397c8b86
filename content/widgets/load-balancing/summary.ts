import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { counted, duration } from 'lockstep/figures/parts/quantity.ts';
import type { Policy } from './model.ts';

const formatSeconds = (value: number): string => duration(value, 2);

/** Names the best and the worst policy, unless their p99 latencies round to the same value. */
export function summarise(results: readonly { policy: Policy; p99: number }[]): string {
  const order = results.toSorted((a, b) => a.p99 - b.p99);
  const min = order[0]?.p99 ?? 0;
  const max = order.at(-1)?.p99 ?? 0;
  const same = 'All four policies get the same requests, most of which take 10 ms.';
  const criterion = 'By p99 latency,';
  if (formatSeconds(min) === formatSeconds(max))
    return `${same} ${criterion} they are equally good, at ${formatSeconds(min)}, because this load causes little queueing.`;
  const policiesWith = (p99: number) => {
    const names = order
      .filter((result) => formatSeconds(result.p99) === formatSeconds(p99))
      .map(({ policy }) => `“${policy}”`);
    return `${formatList(names)} ${names.length === 1 ? 'is' : 'are'}`;
  };
  const p99Of = (policy: Policy) => results.find((result) => result.policy === policy)?.p99 ?? 0;
  const ratio = (p99Of('random') / p99Of('two choices')).toFixed(1);
  const two =
    ratio === '1.0'
      ? 'Two choices performs about the same as random selection.'
      : `The p99 of random selection is ${ratio} times that of two choices.`;
  return `${same} ${criterion} ${policiesWith(min)} best with ${formatSeconds(min)}, and ${policiesWith(max)} worst with ${formatSeconds(max)}. ${two}`;
}

/** Describes how unevenly the requests are spread at one moment. */
export function summariseMoment(counts: readonly number[]): string {
  const idle = counts.filter((count) => count === 0).length;
  if (idle === counts.length) return 'At this moment all servers are idle.';
  const others = idle === 0 ? 'none is' : `${idle} of ${counts.length} ${idle === 1 ? 'is' : 'are'}`;
  return `At this moment the busiest server has ${counted(Math.max(...counts), 'request')}, and ${others} idle.`;
}
