import { counted } from '../../../src/figures/parts/quantity.ts';
import type { CheckResult } from './check.ts';
import type { Step } from './trace.ts';

/** Describes the last step from the observed behaviour. */
export function describeStep(step: Step | undefined, { partitions }: CheckResult): string {
  if (!step) return 'The log is empty.';
  const remaining = partitions.flat().filter(({ state }) => state === 'there').length;
  const records = counted(remaining, 'record');
  switch (step.act.act) {
    case 'append':
      return `${step.text ?? ''} has offset ${step.place?.offset ?? '?'} in partition ${step.place?.partition ?? '?'}, for ever.`;
    case 'power':
      return `The power failed while ${step.text ?? ''} was being written, and nobody was told that it had arrived. The log came back with ${records}.`;
    case 'compact':
      return `The last value of each key is left: ${records}. None has moved, and readers pass over the gaps.`;
    case 'retain':
      return `Each step takes a second, and what was more than 6 s old is gone: ${records} ${remaining === 1 ? 'is' : 'are'} left.`;
    case 'read':
      return describeRead(step);
  }
}

function describeRead({ partitions, missed }: Step): string {
  const positions = partitions.flatMap(({ reader }, partition) =>
    reader === undefined ? [] : [`offset ${reader} in partition ${partition}`],
  );
  if (positions.length === 0) return 'The log has no groups yet, so nobody reads.';
  const note = missed.length > 0 ? ' It was told that it had missed records.' : '';
  return `The group has read on and committed. It goes on at ${positions.join(' and ')}.${note}`;
}
