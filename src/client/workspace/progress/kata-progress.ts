import { openStore } from '../../storage/open-store.ts';
import { emptyResults } from '../../storage/records.ts';

/**
 * Shows the number of passed stages in each `[data-kata-progress=<slug>]` element, whose `data-stages` lists the
 * stage IDs. Shows nothing if none is passed or storage fails.
 */
export async function showKataProgress(page: ParentNode): Promise<void> {
  const store = openStore();
  for (const element of page.querySelectorAll<HTMLElement>('[data-kata-progress]')) {
    const { passed } = await store
      .readResults(element.dataset.kataProgress ?? '')
      .catch(() => emptyResults(''));
    const stages = element.dataset.stages?.split(' ') ?? [];
    const count = stages.filter((stage) => passed.includes(stage)).length;
    if (count === 0) continue;
    element.dataset.passed = count === stages.length ? 'all' : 'some';
    element.textContent = count === stages.length ? ', all passed' : `, ${count} passed`;
  }
}
