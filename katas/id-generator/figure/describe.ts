import { clockStepMs, type Step } from './trace.ts';

const formatCount = (n: number): string => n.toLocaleString('en');

export function describeStep({ move, clock, made, waitMs }: Step): string {
  if (move === 'later') return `The clock moves on to ${clock} ms.`;
  if (move === 'back') return `The clock is set back by ${-clockStepMs.back} ms, to ${clock} ms.`;
  const wait = waitMs === undefined ? '' : describeWait(waitMs);
  if (made === 0) return `No id can be made at ${clock} ms: ${wait}.`;
  return `${made === 1 ? 'One id' : `${formatCount(made)} ids`} at ${clock} ms${wait && `, then ${wait}`}.`;
}

export const describeWait = (waitMs: number | null): string =>
  waitMs === null ? 'there is none any more' : `wait ${formatCount(waitMs)} ms`;
