/** ← and → lead to the lesson before and after, where they have no other use. */
function turnPage(event: KeyboardEvent): void {
  const { key, target, altKey, ctrlKey, metaKey, shiftKey, repeat, defaultPrevented } = event;
  if (altKey || ctrlKey || metaKey || shiftKey || repeat || defaultPrevented) return;
  // They belong to whatever has the focus, and they move a page that is magnified.
  if (target !== document.body || (visualViewport?.scale ?? 1) > 1) return;
  const links = document.querySelectorAll<HTMLElement>('.lesson-ways a');
  [...links].find((link) => link.getAttribute('aria-keyshortcuts') === key)?.click();
}

addEventListener('keydown', turnPage);
