/**
 * Highlights the current section in the table of contents: the last one whose heading has reached the top third of
 * the window.
 */
const links = [...document.querySelectorAll<HTMLAnchorElement>('.contents-sections a')];
const headings = links.map(({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1))));

let current: HTMLAnchorElement | undefined;
let frame = 0;

function highlightCurrent(): void {
  frame = 0;
  const line = innerHeight / 3;
  const index = headings.findLastIndex((heading) => heading && heading.getBoundingClientRect().top < line);
  const found = links[index];
  if (found === current) return;
  current?.removeAttribute('aria-current');
  found?.setAttribute('aria-current', 'location');
  current = found;
}

if (links.length > 0) {
  addEventListener('scroll', () => (frame ||= requestAnimationFrame(highlightCurrent)), { passive: true });
  highlightCurrent();
}
