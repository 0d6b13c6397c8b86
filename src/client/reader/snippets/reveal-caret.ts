/** Scrolls the page if the caret of a cell's editor is behind the bar, which a goal pins to the bottom of the window. */
export function revealCaret(cell: HTMLElement): void {
  const caret = cell.querySelector('.monaco-editor.focused .cursor')?.getBoundingClientRect();
  const bar = cell.querySelector('.runnable-bar')?.getBoundingClientRect();
  if (!caret || !bar || caret.bottom <= bar.top) return;
  scrollBy({ top: caret.bottom + caret.height - bar.top, behavior: 'instant' });
}
