import { computed, type ReadonlySignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { fragmentOf, stateIn } from '../parts/fragment.ts';
import type { Choices } from './choices.ts';
import { clusterKnobs, type Shared } from './cluster-knobs.ts';

/**
 * Loads the run from the URL fragment, on mount and on `hashchange`, and returns a link to the current run.
 * Missing parameters come from `start`. `id` is the figure's ID in links.
 */
export function useShared(id: string, choices: Choices, start: Shared): ReadonlySignal<string> {
  const link = useMemo(() => computed(() => fragmentOf(id, clusterKnobs, choices.share())), [id]);
  useEffect(() => {
    const take = (fragment: string): void => {
      const shared = stateIn(fragment, id, clusterKnobs, start);
      if (shared) choices.take(shared);
    };
    const shown = new AbortController();
    take(location.hash);
    addEventListener('hashchange', () => take(location.hash), { signal: shown.signal });
    return () => shown.abort();
  }, [id]);
  return link;
}
