import { effect } from '@preact/signals';
import { remembered, within } from '../layout/remembered.ts';
import type { Workspace } from '../state/workspace.ts';

/** Shows the brief where it was left: browsers do that for the window, but not for a part that scrolls within it. */
export function keepBriefPlace(brief: HTMLElement, { kata, layout }: Workspace): () => void {
  const top = remembered(`brief-top:${kata.slug}`, 0, within(0, Infinity));
  const note = (): void => void (top.value = brief.scrollTop);
  // Only what is shown can be scrolled; a link to a stage, or the reader, may have done it already.
  const restore = (): void => {
    if (brief.scrollTop === 0) brief.scrollTo({ top: top.value, behavior: 'instant' });
  };
  return effect(() => {
    if (!layout.isShown('brief')) return undefined;
    requestAnimationFrame(restore);
    brief.addEventListener('scroll', note);
    return () => brief.removeEventListener('scroll', note);
  });
}
