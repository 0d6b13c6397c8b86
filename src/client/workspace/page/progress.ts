import { openStore } from '../../storage/open.ts';
import { emptyResults } from '../../storage/records.ts';

/**
 * Writes beside each kata of a list (`[data-kata-progress=<slug>]`, its stages in `data-stages`) how many of
 * them are passed. Says nothing where nothing is known.
 */
export async function showProgress(page: ParentNode): Promise<void> {
  const store = openStore();
  for (const element of page.querySelectorAll<HTMLElement>('[data-kata-progress]')) {
    const { passed } = await store.readResults(element.dataset.kataProgress ?? '').catch(() => emptyResults(''));
    const stages = element.dataset.stages?.split(' ') ?? [];
    const count = stages.filter((stage) => passed.includes(stage)).length;
    if (count === 0) continue;
    element.dataset.passed = count === stages.length ? 'all' : 'some';
    element.textContent = count === stages.length ? ', all passed' : `, ${count} passed`;
  }
}
