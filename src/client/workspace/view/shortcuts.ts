import { isMac, formatShortcut } from '../../reader/site-keys.ts';
import type { GradeKind } from '../verdict/submission.ts';

/** The keys of Run and Submit as this machine prints them. */
export const gradeShortcuts = (): Record<GradeKind, string> => ({
  run: formatShortcut('Ctrl + Enter'),
  submit: formatShortcut('Ctrl + Shift + Enter'),
});

/** Within some parts of the page, as the form of a request, these keys mean something else. */
const hasOwnKeys = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('[data-own-keys]') !== null;

export interface ShortcutActions {
  grade: (kind: GradeKind) => void;
  save: () => void;
  /** Goes to the next failed test, or to the one before. */
  failure: (step: 1 | -1) => void;
}

/** What a key asks for, if it is one of the page's. */
function actionOf(event: KeyboardEvent, { grade, save, failure }: ShortcutActions): (() => void) | undefined {
  const command = isMac() ? event.metaKey : event.ctrlKey;
  if (event.altKey || hasOwnKeys(event.target)) return undefined;
  if (event.key === 'F9' && !command) return () => failure(event.shiftKey ? -1 : 1);
  if (event.key === 'Enter' && command) return () => grade(event.shiftKey ? 'submit' : 'run');
  if (event.key.toLowerCase() === 's' && command && !event.shiftKey) return save;
  return undefined;
}

/**
 * Listens to the page's keys, wherever the focus is. It does so before Monaco, for which some of them
 * insert lines. The function that comes back ends it.
 */
export function listenForShortcuts(actions: ShortcutActions): () => void {
  const listen = (event: KeyboardEvent) => {
    const action = actionOf(event, actions);
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) action();
  };
  document.addEventListener('keydown', listen, { capture: true });
  return () => document.removeEventListener('keydown', listen, { capture: true });
}
