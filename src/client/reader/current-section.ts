import { savePosition } from '../storage/progress/positions.ts';
import { progressStorage } from '../storage/progress/progress-storage.ts';
import { tryStorage } from '../storage/course-storage.ts';

/**
 * Highlights the current section in the table of contents: the last one whose heading has reached the top third of
 * the window. Scrolling from one section into the next saves the reading position.
 */
const lesson = document.querySelector<HTMLElement>('.lesson')?.dataset.lesson ?? '';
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
  if (current && found === links[links.indexOf(current) + 1]) rememberSection(found);
  current?.removeAttribute('aria-current');
  found?.setAttribute('aria-current', 'location');
  current = found;
}

function rememberSection(section: HTMLAnchorElement | undefined): void {
  tryStorage(() =>
    savePosition(progressStorage, lesson, { at: new Date(), section: section?.hash.slice(1) ?? '' }),
  );
}

if (links.length > 0) {
  addEventListener('scroll', () => (frame ||= requestAnimationFrame(highlightCurrent)), { passive: true });
  highlightCurrent();
}
