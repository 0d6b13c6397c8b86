import { useLazy } from '../../loading/use-lazy.ts';

/** The trace of a failed simulation as a timeline, which is only loaded where there is one to show. */
export function TraceView({ json }: { json: string }) {
  const { loaded, error } = useLazy(
    'The timeline',
    () => import('../../../figures/timeline/trace-figure.tsx'),
  );
  if (error) return <p class="soft">{error}</p>;
  return loaded ? <loaded.TraceOfJson json={json} /> : null;
}
