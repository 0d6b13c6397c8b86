import { effect } from '@preact/signals';
import { persistedSignal, within } from '../layout/persisted-signal.ts';
import type { Workspace } from '../state/workspace.ts';

/** Shows the brief where it was left: browsers do that for the window, but not for a part that scrolls within it. */
export function persistBriefScroll(brief: HTMLElement, { kata, layout }: Workspace): () => void {
  const top = persistedSignal(`brief-top:${kata.slug}`, 0, within(0, Infinity));
  const save = (): void => void (top.value = brief.scrollTop);
  // Only what is shown can be scrolled; a link to a stage, or the reader, may have done it already.
  const restore = (): void => {
    if (brief.scrollTop === 0) brief.scrollTo({ top: top.value, behavior: 'instant' });
  };
  return effect(() => {
    if (!layout.isVisible('brief')) return undefined;
    requestAnimationFrame(restore);
    brief.addEventListener('scroll', save);
    return () => brief.removeEventListener('scroll', save);
  });
}
