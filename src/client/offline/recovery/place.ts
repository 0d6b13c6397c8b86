import { carry } from '../../loading/carry.ts';

/** Where somebody was in a page. */
interface Place {
  /** What they had unfolded, in the order in which they did, as a quiz counts tries. */
  open: string[];
  /** The block of text nearest to the window's top, by its number, and how many px below that it began. */
  block: number;
  top: number;
}

const unfolded = new Set<HTMLDetailsElement>();

const folds = (): HTMLDetailsElement[] =>
  [...document.querySelectorAll<HTMLDetailsElement>('main details')].filter(
    (each) => !each.closest('astro-island'),
  );
/** With its words, so that nothing else is opened in a page that has changed. */
const nameOf = (fold: HTMLDetailsElement, index: number): string =>
  `${String(index)} ${fold.querySelector('summary')?.textContent ?? ''}`;
/** A count of pixels would miss: snippets and figures above change their height as they come alive. */
const blocks = (): Element[] => [...document.querySelectorAll('main .prose > :not(script, style, aside)')];

/** Takes the reader's place along when the page reloads itself: answers that are open, and what is in sight. */
export function carryPlace(): void {
  const note = ({ target }: Event): void => {
    if (target instanceof HTMLDetailsElement) unfolded[target.open ? 'add' : 'delete'](target);
  };
  addEventListener('toggle', note, true);
  const place = carry('place', placeNow);
  if (place) addEventListener('DOMContentLoaded', () => goTo(place));
}

function placeNow(): Place {
  const all = folds();
  const open = [...unfolded].filter((each) => all.includes(each));
  const tops = blocks().map(topOf);
  const away = tops.map(Math.abs);
  const block = scrollY > 0 ? away.indexOf(Math.min(...away)) : -1;
  return { open: open.map((each) => nameOf(each, all.indexOf(each))), block, top: tops[block] ?? 0 };
}

const topOf = (block: Element): number =>
  block.getClientRects().length > 0 ? block.getBoundingClientRect().top : Infinity;

function goTo({ open, block, top }: Place): void {
  const named = new Map(folds().map((each, index) => [nameOf(each, index), each]));
  for (const name of open) named.get(name)?.setAttribute('open', '');
  const box = blocks()[block]?.getBoundingClientRect();
  if (box) scrollBy({ top: box.top - top, behavior: 'instant' });
}
