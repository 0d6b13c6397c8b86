import type { Step } from './trace.ts';

interface RequestStripProps {
  keys: readonly string[];
  steps: readonly Step[];
  /** The first request that goes wrong, counted from 1. */
  faultNumber: number | undefined;
}

/**
 * All requests in a row: a full disc under a hit, a ring under a miss, nothing under what is still to come, and a
 * cross under the one that goes wrong first. Hidden from screen readers, who are told each step in words.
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
