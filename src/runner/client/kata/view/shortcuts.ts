import { isMac, formatShortcut } from '../../../../shared/ui/shortcuts.ts';
import type { GradeKind } from '../../../../grading/verdict/submission.ts';
import type { Workspace } from '../state/workspace.ts';

export const gradeShortcuts = (): Record<GradeKind, string> => ({
  run: formatShortcut('Ctrl + Enter'),
  submit: formatShortcut('Ctrl + Shift + Enter'),
});

/** Some parts of the page, such as the request form, handle these keys themselves. */
const hasOwnKeys = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('[data-own-keys]') !== null;

function actionOf(event: KeyboardEvent, workspace: Workspace): (() => unknown) | undefined {
  const command = isMac() ? event.metaKey : event.ctrlKey;
  if (event.altKey || hasOwnKeys(event.target)) return undefined;
  if (event.key === 'F9' && !command) return () => goToFailure(workspace, event.shiftKey ? -1 : 1);
  if (event.key === 'Enter' && command) return () => workspace.startRun(event.shiftKey ? 'submit' : 'run');
  if (event.key.toLowerCase() === 's' && command && !event.shiftKey) return workspace.save;
  return undefined;
}

/** Handles the page's shortcuts in the capture phase, before Monaco, where some of them insert lines. */
export function listenForShortcuts(workspace: Workspace): void {
  const listen = (event: KeyboardEvent) => {
    const action = actionOf(event, workspace);
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) action();
  };
  document.addEventListener('keydown', listen, { capture: true });
}

const failed = ['failed', 'timeout', 'crashed'].map((outcome) => `.test[data-outcome=${outcome}] summary`);

/** Opens and focuses the next or previous failed test in the visible results, wrapping around. */
function goToFailure({ layout }: Workspace, step: 1 | -1): void {
  layout.show('results');
  const found = [...document.querySelectorAll<HTMLElement>(`#results-panel :is(${failed.join()})`)];
  const at = found.findIndex((each) => each.parentElement?.contains(document.activeElement));
  const next = found.at((at < 0 && step < 0 ? step : at + step) % found.length);
  if (!next) return;
  for (
    let around = next.closest('details');
    around;
    around = around.parentElement?.closest('details') ?? null
  )
    around.open = true;
  next.focus();
  next.scrollIntoView({ block: 'nearest' });
}
