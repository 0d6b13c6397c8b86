import type { editor } from 'monaco-editor/editor';
import { letTabLeaveAfterEscape } from './leave-key.ts';
import { loadMonaco } from './load.ts';
import { appendContainer, baseOptions } from './options.ts';

/** Two texts beside each other, or one below the other where there is no room. */
export interface Comparison {
  show(before: string, after: string): void;
  dispose(): void;
}

/** Fills `host` with a comparison that can be read, not written. Rejects if Monaco cannot be loaded. */
export async function openComparison(
  host: HTMLElement,
  names: { before: string; after: string },
): Promise<Comparison> {
  const monaco = await loadMonaco();
  const frame = appendContainer(host);
  frame.style.height = '100%';
  const instance = monaco.editor.createDiffEditor(frame, {
    ...baseOptions(host),
    readOnly: true,
    originalEditable: false,
    originalAriaLabel: names.before,
    modifiedAriaLabel: names.after,
    renderSideBySideInlineBreakpoint: 760,
    hideUnchangedRegions: { enabled: true },
    renderOverviewRuler: false,
    renderMarginRevertIcon: false,
    renderGutterMenu: false,
    renderValidationDecorations: 'off',
    diffWordWrap: 'on',
    folding: false,
    lineNumbersMinChars: 4,
    padding: { top: 8, bottom: 8 },
  });
  for (const side of [instance.getOriginalEditor(), instance.getModifiedEditor()])
    letTabLeaveAfterEscape(monaco, side as editor.IStandaloneCodeEditor);
  const close = (): void => {
    const shown = instance.getModel();
    instance.setModel(null);
    shown?.original.dispose();
    shown?.modified.dispose();
  };
  return {
    show(before, after) {
      close();
      const modelOf = (text: string): editor.ITextModel => monaco.editor.createModel(text, 'typescript');
      instance.setModel({ original: modelOf(before), modified: modelOf(after) });
    },
    dispose() {
      close();
      instance.dispose();
      frame.remove();
    },
  };
}
