import { openStore } from '../../browser/storage/open-store.ts';
import { kataProgress, type KataProgress } from '../../browser/storage/passes.ts';
import { formatMark } from './format.ts';

/** A kata's stored progress, including whether it is solved and hardened. Rejects if storage fails. */
export const readKataProgress = async (
  slug: string,
  stages: readonly string[],
  hasEdgeTests = false,
): Promise<KataProgress> => kataProgress(stages, await openStore().readResults(slug), hasEdgeTests);

/**
 * Shows the progress in each element of `KataProgress.astro`, and sets its `data-passed` to `some` or `all` (solved).
 * Shows nothing if no stage is passed or storage fails.
 */
export async function showKataProgress(page: ParentNode): Promise<void> {
  for (const element of page.querySelectorAll<HTMLElement>('[data-kata-progress]')) {
    const { kataProgress: slug = '', stages = '' } = element.dataset;
    const progress = await readKataProgress(slug, stages.split(' '), 'edgeTests' in element.dataset).catch(
      () => undefined,
    );
    if (!progress?.passed) continue;
    element.dataset.passed = progress.solved ? 'all' : 'some';
    element.textContent = `, ${formatMark(progress) || `${progress.passed} passed`}`;
  }
}
