import { formatChallengeMarks } from '../../domain/course/challenge.ts';
import { openStore } from '../../browser/storage/open-store.ts';

/** A challenge's stored marks, as text; empty if it is not solved. Rejects if storage fails. */
export const readChallengeMarks = async (id: string): Promise<string> =>
  formatChallengeMarks((await openStore().readResults(id)).passed);

/** Shows the marks in each `[data-challenge-progress=<ID>]` element. Shows nothing if storage fails. */
export async function showChallengeProgress(page: ParentNode): Promise<void> {
  for (const element of page.querySelectorAll<HTMLElement>('[data-challenge-progress]')) {
    const marks = await readChallengeMarks(element.dataset.challengeProgress ?? '').catch(() => '');
    if (marks === '') continue;
    element.dataset.passed = 'all';
    element.textContent = `, ${marks}`;
  }
}
