/** ← and → open the previous and next lesson, unless they have another use. */
function turnPage(event: KeyboardEvent): void {
  const { key, target, altKey, ctrlKey, metaKey, shiftKey, repeat, defaultPrevented } = event;
  if (altKey || ctrlKey || metaKey || shiftKey || repeat || defaultPrevented) return;
  // A focused element may use the arrow keys, and they pan a zoomed page.
  if (target !== document.body || (visualViewport?.scale ?? 1) > 1) return;
  const links = document.querySelectorAll<HTMLElement>('.lesson-ways a');
  [...links].find((link) => link.getAttribute('aria-keyshortcuts') === key)?.click();
}

addEventListener('keydown', turnPage);
