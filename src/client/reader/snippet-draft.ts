import { openLeftBehind, type LeftBehind } from '../editor/view-state.ts';
import { sessionItems } from '../storage/course-storage.ts';

/** What a reader has made of a snippet, kept as long as the tab: a reload or a look at another lesson does not lose it. */
export interface SnippetDraft {
  read(): string | undefined;
  keep(text: string): void;
  /** Its caret position. */
  left: LeftBehind;
}

/** A snippet is known by its text, so a draft never lands in another one after the lesson has changed. */
export function openDraft(original: string): SnippetDraft {
  const name = `snippet:${location.pathname}:${original}`;
  const key = `lockstep:${name}`;
  return {
    left: openLeftBehind(name),
    read() {
      try {
        return sessionItems.getItem(key) ?? undefined;
      } catch {
        return undefined;
      }
    },
    keep(text) {
      try {
        if (text === original) sessionItems.removeItem(key);
        else sessionItems.setItem(key, text);
      } catch {
        // Storage is forbidden or full: the text lasts as long as the page.
      }
    },
  };
}
