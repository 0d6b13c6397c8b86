import { duration, exact, percent } from 'lockstep/figures/parts/quantity.ts';
import { timeline, type SecondStats, type State } from './model.ts';

export const total = (seconds: readonly SecondStats[], of: (second: SecondStats) => number): number =>
  seconds.reduce((sum, second) => sum + of(second), 0);

/** Says how long recovery takes, and how much of the work after the burst is useful. */
export function summarise(seconds: readonly SecondStats[], state: State): string {
  const { bound } = state;
  const afterBurst = seconds.slice(timeline.to);
  const recoveryS = 1 + afterBurst.findLastIndex(({ wasted, useful }) => wasted >= 1 || useful === 0);
  const done = total(afterBurst, ({ useful }) => useful);
  const work = done + total(afterBurst, ({ wasted }) => wasted);
  const share = `After the burst, ${percent(work === 0 ? 1 : done / work)} of the server’s work is for clients that have not timed out.`;
  const queue = bound === 0 ? 'The queue has no limit' : `The queue holds up to ${exact(bound)} orders`;
  if (recoveryS === afterBurst.length)
    return `${queue}. More than three minutes after the burst, orders are still served too late: ${explainLateness(afterBurst, state)}.`;
  return recoveryS < 5
    ? `${queue}. ${share}`
    : `${queue}. The server needs ${duration(recoveryS)} to recover from the burst. ${share}`;
}

function explainLateness(
  afterBurst: readonly SecondStats[],
  { after, capacity, bound, retries }: State,
): string {
  if (after > capacity)
    return `the load exceeds the server’s capacity, so the queue ${bound === 0 ? 'keeps growing' : 'stays full'}`;
  if (after === capacity) return 'the load equals the server’s capacity, so the queue does not shrink';
  const first = afterBurst[0]?.queue ?? 0;
  const last = afterBurst.at(-1)?.queue ?? 0;
  if (retries === 0) return 'the queue has not drained yet';
  return `clients retry after timing out, and the queue ${last < first * 0.95 ? 'shrinks only slowly' : 'does not shrink'}`;
}
