import { onMac } from '../../domain/keys.ts';

const writing =
  'input:not([type=range], [type=checkbox], [type=radio]), textarea, select, [contenteditable], [role=textbox], .monaco-editor';

export const isMac = (): boolean => /Mac|iPhone|iPad/.test(navigator.platform);

/** Keys as this machine prints them. */
export const keyName = (keys: string): string => (isMac() ? onMac(keys) : keys);

/** Whether somebody has pressed `sign` to ask something of the page, and not to write it. */
export function isPageKey(event: KeyboardEvent, sign: string): boolean {
  const { key, ctrlKey, metaKey, altKey, defaultPrevented, target } = event;
  // On some keyboards the sign needs AltGr, which Windows tells as Ctrl and Alt.
  const isCommand = (ctrlKey || metaKey || altKey) && !event.getModifierState('AltGraph');
  if (key !== sign || isCommand || defaultPrevented) return false;
  return !(target instanceof Element && target.closest(writing));
}

/** Shows the list of this page's keys. Its markup is in `SiteKeys.astro`. */
export function showKeys(): void {
  const dialog = document.querySelector<HTMLDialogElement>('dialog#keys');
  if (!dialog || dialog.open) return;
  for (const key of dialog.querySelectorAll('kbd')) key.textContent = keyName(key.textContent);
  dialog.showModal();
}

/** Lets `?`, and the button in the footer, show it. */
export function offerKeys(): void {
  document.querySelector('.keys-open')?.addEventListener('click', showKeys);
  // On the window: printed code, for which it is the first letter typed, has had its turn by then.
  addEventListener('keydown', (event) => {
    if (!isPageKey(event, '?')) return;
    event.preventDefault();
    showKeys();
  });
}
