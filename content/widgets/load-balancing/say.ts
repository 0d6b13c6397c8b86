import { listed } from '../../../src/figures/parts/listed.ts';
import { counted, duration } from '../../../src/figures/parts/quantity.ts';
import type { Policy } from './model.ts';

const seconds = (value: number): string => duration(value, 2);

/** Names the best and the worst policy, unless their p99 latencies round to the same value. */
export function sentence(outcomes: readonly { policy: Policy; p99: number }[]): string {
  const order = outcomes.toSorted((a, b) => a.p99 - b.p99);
  const [least, most] = [order[0]?.p99 ?? 0, order.at(-1)?.p99 ?? 0];
  const same = 'All four policies get the same requests, most of which take 10 ms.';
  const judged = 'Judged by the time within which 99 % are done,';
  if (seconds(least) === seconds(most))
    return `${same} ${judged} they are equally good, with ${seconds(least)}: at this load, queues hardly add to it.`;
  const those = (p99: number) => {
    const names = order.filter((one) => seconds(one.p99) === seconds(p99)).map(({ policy }) => `“${policy}”`);
    return `${listed(names)} ${names.length === 1 ? 'is' : 'are'}`;
  };
  const by = (policy: Policy) => outcomes.find((outcome) => outcome.policy === policy)?.p99 ?? 0;
  const chance = (by('random') / by('two choices')).toFixed(1);
  const two =
    chance === '1.0'
      ? 'Comparing two random servers is as good as taking one.'
      : `Comparing two random servers is ${chance} times as good as taking one.`;
  return `${same} ${judged} ${those(least)} best with ${seconds(least)}, and ${those(most)} worst with ${seconds(most)}. ${two}`;
}

/** Describes how unevenly the requests are spread at one moment. */
export function momentSentence(counts: readonly number[]): string {
  const idle = counts.filter((count) => count === 0).length;
  if (idle === counts.length) return 'At this moment all servers are idle.';
  const others = idle === 0 ? 'none is' : `${idle} of ${counts.length} ${idle === 1 ? 'is' : 'are'}`;
  return `At this moment the busiest server has ${counted(Math.max(...counts), 'request')}, and ${others} idle.`;
}
