import type { Workspace } from '../state/workspace.ts';
import { accessOf, type StageAccess } from '../verdict/stages.ts';

const accessLabels: Record<StageAccess, string> = { passed: '✓ passed', open: '', locked: 'locked' };

/** Writes into the brief's list of stages where the learner stands: `[data-stage-state=<id>]`. */
export function showStages(page: HTMLElement, { kata, verdicts }: Workspace): void {
  const access = accessOf(kata.stages, verdicts.results.value.passed);
  kata.stages.forEach(({ id }, index) => {
    const element = page.querySelector<HTMLElement>(`[data-stage-state="${id}"]`);
    const state = access[index] ?? 'locked';
    if (!element) return;
    element.dataset.access = state;
    element.textContent = accessLabels[state];
  });
}
