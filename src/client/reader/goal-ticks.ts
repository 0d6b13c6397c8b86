import { tryStorage } from '../../browser/storage/course-storage.ts';
import { countGoals, formatGoalsMet } from '../../browser/storage/progress/cells.ts';
import { progressStorage } from '../../browser/storage/progress/progress-storage.ts';

/** Says in the list of lessons how many goals of each lesson are met. */
function showGoalTicks(): void {
  for (const tick of document.querySelectorAll<HTMLElement>('[data-goal-tick]')) {
    const count = countGoals(progressStorage, tick.dataset.goalTick ?? '', tick.dataset.goals);
    tick.hidden = count.met === 0;
    tick.textContent = `✓ ${formatGoalsMet(count)} · `;
  }
}

tryStorage(showGoalTicks);
// Back can restore the page as it was, and another tab can meet a goal.
for (const kind of ['pageshow', 'storage']) addEventListener(kind, () => tryStorage(showGoalTicks));
