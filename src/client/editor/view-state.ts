import type { editor } from 'monaco-editor/editor';
import { carry } from '../loading/carry.ts';
import { tabItem } from '../storage/tab-item.ts';
import type { Past } from './undo-history.ts';

/** How an editor was left, to be found again after a reload; it can be stored as JSON. */
export interface EditorLeft {
  /** Caret, selection and folds of each file, as Monaco has them. */
  views: Record<string, editor.ICodeEditorViewState | null>;
  /** How far the file that was shown was scrolled, in pixels. */
  top: number;
  past: Record<string, Past>;
}

/** Caret, scroll position and undo steps of a kata or a snippet, for a reload of this tab; they may be lost without harm. */
export interface LeftBehind {
  read(): EditorLeft | undefined;
  /**
   * Keeps what `leave` gives whenever the page may be left, until the function that comes back is called. If the page has
   * reloaded itself while the focus was in `host`, calls `focus`.
   */
  follow(host: HTMLElement, leave: () => EditorLeft | undefined, focus: () => void): () => void;
  forget(): void;
}

/** `name` tells an editor from all others of the site. */
export function openLeftBehind(name: string): LeftBehind {
  const item = tabItem<EditorLeft>(`editor:${name}`);
  return {
    read: item.read,
    follow(host, leave, focus) {
      const following = new AbortController();
      const { signal } = following;
      // A hidden tab may be discarded without a `pagehide`.
      for (const kind of ['pagehide', 'visibilitychange'])
        addEventListener(kind, () => item.keep(leave()), { signal });
      const hadFocus = carry(
        `focus:${name}`,
        () => host.contains(document.activeElement) || undefined,
        signal,
      );
      if (hadFocus && document.activeElement === document.body) focus();
      return () => following.abort();
    },
    forget: () => void item.keep(undefined),
  };
}
