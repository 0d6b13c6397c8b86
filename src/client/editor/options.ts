import type { editor } from 'monaco-editor/editor';

/** What Monaco must be told of a font, taken from the element it will stand in: CSS stays the one place for type. */
function fontOptions(host: HTMLElement): editor.IEditorOptions {
  const style = getComputedStyle(host);
  const fontSize = parseFloat(style.fontSize);
  return {
    fontFamily: style.fontFamily,
    fontSize,
    lineHeight: parseFloat(style.lineHeight) || Math.round(fontSize * 1.6),
    letterSpacing: parseFloat(style.letterSpacing) || 0,
    fontLigatures: false,
  };
}

/** An element for an editor in `host`. Monaco's menus stand beside the editor, and take their colours from this class. */
export function appendContainer(host: HTMLElement): HTMLElement {
  const frame = host.appendChild(document.createElement('div'));
  frame.className = 'monaco-component';
  return frame;
}

/** Options of every editor on the site: quiet, still, and as accessible as Monaco can be. */
export function baseOptions(host: HTMLElement): editor.IStandaloneEditorConstructionOptions {
  return {
    ...fontOptions(host),
    accessibilitySupport: 'auto',
    // Monaco's own themes for high contrast take most of Shiki's tokens for keywords.
    autoDetectHighContrast: false,
    automaticLayout: true,
    fixedOverflowWidgets: true,
    scrollBeyondLastLine: false,
    renderFinalNewline: 'on',
    scrollBeyondLastColumn: 0,
    minimap: { enabled: false },
    stickyScroll: { enabled: false },
    overviewRulerLanes: 0,
    overviewRulerBorder: false,
    renderLineHighlight: 'none',
    occurrencesHighlight: 'off',
    guides: { indentation: false },
    // Models take this one by its flat name only, which Monaco's types do not know.
    ...({ 'bracketPairColorization.enabled': false } as object),
    // With it, Monaco pastes a moment later, and not at all if the caret has moved by then.
    pasteAs: { enabled: false },
    glyphMargin: false,
    wordBasedSuggestions: 'off',
    unicodeHighlight: { ambiguousCharacters: false },
    unusualLineTerminators: 'off',
    cursorBlinking: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'solid' : 'blink',
    scrollbar: {
      alwaysConsumeMouseWheel: false,
      useShadows: false,
      verticalScrollbarSize: 10,
      horizontalScrollbarSize: 10,
    },
    tabSize: 2,
    wordWrap: 'on',
    wrappingIndent: 'indent',
  };
}
