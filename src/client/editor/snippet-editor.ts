import type { editor } from 'monaco-editor/editor';
import { letTabLeaveAfterEscape } from './leave-key.ts';
import type { EditorViewState } from './view-state.ts';
import { loadMonaco } from './load.ts';
import { createFileModels } from './models.ts';
import { appendContainer, baseOptions } from './options.ts';
import { watchChecker } from './workers.ts';

/** A lesson's runnable snippet, once the reader has touched it. */
export interface SnippetEditor {
  getText(): string;
  /** Puts the caret where the reader has pointed (viewport coordinates) or, without that, into view: the page does not scroll. */
  focus(point?: { clientX: number; clientY: number }): void;
  /** How it stands now. */
  leave(): EditorViewState;
  dispose(): void;
}

export interface SnippetOptions {
  /** The file's name, for the compiler and for screen readers. */
  path: string;
  text: string;
  onChange: (text: string) => void;
  /** Called with why the type checker is missing, and with undefined once it has come. */
  onTrouble?: (trouble: string | undefined) => void;
  left?: EditorViewState | undefined;
}

export { loadMonaco };

let snippetCount = 0;

/**
 * Puts an editor into `host`, which brings the font, the padding and the ground of the static code block
 * that it replaces; it grows with its text as that block does. Rejects if Monaco cannot be loaded.
 */
export async function mountSnippetEditor(
  host: HTMLElement,
  { path, text, onChange, onTrouble, left }: SnippetOptions,
): Promise<SnippetEditor> {
  const monaco = await loadMonaco();
  snippetCount += 1;
  const models = createFileModels(monaco, `snippets/${snippetCount}`, { [path]: text }, (_path, changed) =>
    onChange(changed),
  );
  const frame = appendContainer(host);
  const instance = monaco.editor.create(frame, {
    ...baseOptions(host),
    model: models.get(path) ?? null,
    ariaLabel: path,
    lineNumbers: 'off',
    folding: false,
    lineDecorationsWidth: 0,
    lineNumbersMinChars: 0,
    scrollbar: {
      vertical: 'hidden',
      handleMouseWheel: true,
      alwaysConsumeMouseWheel: false,
      useShadows: false,
    },
  });
  const fit = () => {
    frame.style.height = `${instance.getContentHeight()}px`;
    instance.layout();
  };
  instance.onDidContentSizeChange((event) => event.contentHeightChanged && fit());
  fit();
  letTabLeaveAfterEscape(monaco, instance);
  instance.restoreViewState(left?.views[path] ?? null);
  const stopWatching = watchChecker((trouble) => onTrouble?.(trouble));
  return {
    getText: () => instance.getValue(),
    focus(point) {
      instance.render(true); // lines that are not drawn yet cannot be pointed at
      const pointed = point && instance.getTargetAtClientPoint(point.clientX, point.clientY)?.position;
      instance.setPosition(pointed ?? { lineNumber: firstLineInView(instance), column: 1 });
      focusWithoutScrolling(instance);
    },
    leave: () => ({ views: { [path]: instance.saveViewState() }, top: 0 }),
    dispose() {
      stopWatching();
      instance.dispose();
      models.dispose();
      frame.remove();
    },
  };
}

/** The browser scrolls to the top of whatever takes the focus, which for Monaco is the whole editor. */
function focusWithoutScrolling(instance: editor.IStandaloneCodeEditor): void {
  const { scrollX: left, scrollY: top } = window;
  instance.focus();
  window.scrollTo({ left, top, behavior: 'instant' });
}

/** The first line that is wholly within the window; an editor as high as its text has lines above and below it. */
function firstLineInView(instance: editor.IStandaloneCodeEditor): number {
  const top = instance.getDomNode()?.getBoundingClientRect().top ?? 0;
  const lines = instance.getModel()?.getLineCount() ?? 1;
  for (let line = 1; line < lines; line += 1) if (top + instance.getTopForLineNumber(line) >= 0) return line;
  return lines;
}
