import { onMac } from '../../domain/keys.ts';

const textInputs =
  'input:not([type=range], [type=checkbox], [type=radio]), textarea, select, [contenteditable], [role=textbox], .monaco-editor';

export const isMac = (): boolean => /Mac|iPhone|iPad/.test(navigator.platform);

/** Keys as this machine prints them. */
export const formatShortcut = (keys: string): string => (isMac() ? onMac(keys) : keys);

/** Whether somebody has pressed `sign` to ask something of the page, and not to write it. */
export function isPageShortcut(event: KeyboardEvent, character: string): boolean {
  const { key, ctrlKey, metaKey, altKey, defaultPrevented, target } = event;
  // On some keyboards the sign needs AltGr, which Windows tells as Ctrl and Alt.
  const isCommand = (ctrlKey || metaKey || altKey) && !event.getModifierState('AltGraph');
  if (key !== character || isCommand || defaultPrevented) return false;
  return !(target instanceof Element && target.closest(textInputs));
}

/** Shows the list of this page's keys. Its markup is in `SiteKeys.astro`. */
export function showShortcutHelp(): void {
  const dialog = document.querySelector<HTMLDialogElement>('dialog#keys');
  if (!dialog || dialog.open) return;
  for (const key of dialog.querySelectorAll('kbd')) key.textContent = formatShortcut(key.textContent);
  dialog.showModal();
}

/** Lets `?`, and the button in the footer, show it. */
export function offerKeys(): void {
  document.querySelector('.keys-open')?.addEventListener('click', showShortcutHelp);
  // On the window: printed code, for which it is the first letter typed, has had its turn by then.
  addEventListener('keydown', (event) => {
    if (!isPageShortcut(event, '?')) return;
    event.preventDefault();
    showShortcutHelp();
  });
}
