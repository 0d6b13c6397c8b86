import { counted } from 'lockstep/figures/parts/quantity.ts';
import type { CheckResult } from './check.ts';
import type { Step } from './trace.ts';

/** Describes the last step from the observed behaviour. */
export function describeStep(step: Step | undefined, { partitions }: CheckResult): string {
  if (!step) return 'The log is empty.';
  const remaining = partitions.flat().filter(({ state }) => state === 'there').length;
  const records = counted(remaining, 'record');
  switch (step.act.act) {
    case 'append':
      return `${step.text ?? ''} has offset ${step.place?.offset ?? '?'} in partition ${step.place?.partition ?? '?'}.`;
    case 'power':
      return `The power failed while ${step.text ?? ''} was being written, so it was never acknowledged. The log recovered with ${records}.`;
    case 'compact':
      return `Only the latest value of each key remains: ${records}. Offsets are unchanged, and consumers skip the gaps.`;
    case 'retain':
      return `Each step takes a second, and records older than 6 s have expired: ${records} ${remaining === 1 ? 'is' : 'are'} left.`;
    case 'read':
      return describeRead(step);
  }
}

function describeRead({ partitions, missed }: Step): string {
  const positions = partitions.flatMap(({ reader }, partition) =>
    reader === undefined ? [] : [`offset ${reader} in partition ${partition}`],
  );
  if (positions.length === 0) return 'The log does not support consumer groups yet.';
  const note = missed.length > 0 ? ' An error told it that it had missed records.' : '';
  return `The group has read a batch and committed. It resumes at ${positions.join(' and ')}.${note}`;
}
