import { duration, exact, percent } from '../../../src/figures/parts/quantity.ts';
import { times, type Second, type State } from './model.ts';

export const total = (seconds: readonly Second[], of: (second: Second) => number): number =>
  seconds.reduce((sum, second) => sum + of(second), 0);

/** Says how long recovery takes, and how much of the work after the burst is useful. */
export function sentence(seconds: readonly Second[], state: State): string {
  const { bound } = state;
  const calm = seconds.slice(times.to);
  const back = 1 + calm.findLastIndex(({ wasted, useful }) => wasted >= 1 || useful === 0);
  const done = total(calm, ({ useful }) => useful);
  const work = done + total(calm, ({ wasted }) => wasted);
  const share = `Of the server’s work after the burst, ${percent(work === 0 ? 1 : done / work)} is for buyers who are still waiting.`;
  const queue = bound === 0 ? 'The queue has no limit' : `The queue holds up to ${exact(bound)} orders`;
  if (back === calm.length)
    return `${queue}. More than three minutes after the burst, orders are still served too late: ${whyLate(calm, state)}.`;
  return back < 5
    ? `${queue}. ${share}`
    : `${queue}. It takes ${duration(back)} after the burst until all orders are served in time again. ${share}`;
}

function whyLate(calm: readonly Second[], { after, capacity, bound, retries }: State): string {
  if (after > capacity)
    return `more orders arrive than the server handles, so the queue ${bound === 0 ? 'only grows' : 'stays full'}`;
  if (after === capacity) return 'as many orders arrive as the server handles, so the queue gets no shorter';
  const [first, last] = [calm[0]?.queue ?? 0, calm.at(-1)?.queue ?? 0];
  if (retries === 0) return 'the queue takes that long to empty';
  return `those who gave up try again, and the queue ${last < first * 0.95 ? 'hardly gets shorter' : 'gets no shorter'}`;
}
