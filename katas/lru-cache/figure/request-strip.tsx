import type { Step } from './trace.ts';

interface RequestStripProps {
  keys: readonly string[];
  steps: readonly Step[];
  /** The number of the first faulty request, counted from 1. */
  faultNumber: number | undefined;
}

/**
 * All requests in a row, marked with a disc for a hit, a ring for a miss and a cross for the first fault. Hidden
 * from screen readers, which get a description of each step instead.
 */
export function RequestStrip({ keys, steps, faultNumber }: RequestStripProps) {
  return (
    <ol class="lru-requests" aria-hidden="true">
      {keys.map((key, index) => {
        const step = steps[index];
        const state = step ? (step.hit ? 'hit' : 'miss') : index === steps.length ? 'next' : 'later';
        return (
          <li key={index} class={`is-${state}${index + 1 === faultNumber ? ' is-wrong' : ''}`}>
            {key}
          </li>
        );
      })}
    </ol>
  );
}
