import type { editor } from 'monaco-editor/editor';
import { tabItem } from '../storage/tab-item.ts';

/** How an editor was left, to be found again after a reload; it can be stored as JSON. */
export interface EditorViewState {
  /** Caret, selection and folds of each file, as Monaco has them. */
  views: Record<string, editor.ICodeEditorViewState | null>;
  /** How far the file that was shown was scrolled, in pixels. */
  top: number;
}

/** Caret and scroll position of a kata or a snippet, for a reload of this tab; they may be lost without harm. */
export interface LeftBehind {
  read(): EditorViewState | undefined;
  /** Saves the result of `leave` whenever the page may be unloaded. Returns a function that stops doing so. */
  follow(leave: () => EditorViewState): () => void;
  forget(): void;
}

/** `name` tells an editor from all others of the site. */
export function openLeftBehind(name: string): LeftBehind {
  const item = tabItem<EditorViewState>(`editor:${name}`);
  return {
    read: item.read,
    follow(leave) {
      const following = new AbortController();
      const { signal } = following;
      // A hidden tab may be discarded without a `pagehide`.
      for (const kind of ['pagehide', 'visibilitychange'])
        addEventListener(kind, () => item.keep(leave()), { signal });
      return () => following.abort();
    },
    forget: () => void item.keep(undefined),
  };
}
