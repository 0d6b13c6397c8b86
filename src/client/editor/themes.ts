import { shikiToMonaco } from '@shikijs/monaco';
import type { ThemeRegistration } from 'shiki/core';
import { darkCodeTheme, lightCodeTheme } from '../../styles/code-themes.mjs';
import { createHighlighter } from './highlighter.ts';
import { currentScheme, watchScheme, type Scheme } from './scheme.ts';
import type { Monaco } from './set-up.ts';

/** Blue and orange, which the colour-blind tell apart too; signs stand beside them. */
const diffColours = {
  light: {
    'diffEditor.insertedLineBackground': '#0072b214',
    'diffEditor.insertedTextBackground': '#0072b22b',
    'diffEditor.removedLineBackground': '#e69f0018',
    'diffEditor.removedTextBackground': '#e69f0038',
  },
  dark: {
    'diffEditor.insertedLineBackground': '#56b4e91a',
    'diffEditor.insertedTextBackground': '#56b4e938',
    'diffEditor.removedLineBackground': '#e69f001a',
    'diffEditor.removedTextBackground': '#e69f0038',
  },
};

/**
 * The page paints the ground behind code, static or in an editor: Monaco stays transparent above it. What
 * floats over the code takes the theme's own few colours.
 */
function withEditorColours(theme: typeof lightCodeTheme): ThemeRegistration {
  const {
    'editor.background': ground,
    'editor.foreground': ink,
    'editor.lineHighlightBackground': line,
  } = theme.colors;
  const soft = theme.colors['editorLineNumber.foreground'];
  const floating = Object.fromEntries(
    ['editorWidget', 'editorSuggestWidget', 'editorHoverWidget', 'quickInput', 'menu', 'input'].flatMap(
      (part) => [
        [`${part}.background`, ground],
        [`${part}.foreground`, ink],
        [`${part}.border`, soft],
      ],
    ),
  );
  return {
    ...theme,
    colors: {
      ...theme.colors,
      ...floating,
      ...diffColours[theme.type as 'light' | 'dark'],
      'editor.background': '#00000000',
      'editorGutter.background': '#00000000',
      'editorSuggestWidget.selectedBackground': line,
      'editorSuggestWidget.selectedForeground': ink,
      'editorSuggestWidget.highlightForeground': ink,
      'editorSuggestWidget.focusHighlightForeground': ink,
      'peekView.border': soft,
      'peekViewTitle.background': line,
      'peekViewTitleLabel.foreground': ink,
      'peekViewTitleDescription.foreground': soft,
      'peekViewEditor.background': ground,
      'peekViewEditor.matchHighlightBackground': `${soft}40`,
      'peekViewResult.background': ground,
      'peekViewResult.fileForeground': ink,
      'peekViewResult.lineForeground': ink,
      'peekViewResult.matchHighlightBackground': `${soft}40`,
      'peekViewResult.selectionBackground': line,
      'peekViewResult.selectionForeground': ink,
      'editorMarkerNavigation.background': ground,
      'list.hoverBackground': line,
      'scrollbarSlider.background': `${soft}40`,
      'scrollbarSlider.hoverBackground': `${soft}66`,
      'scrollbarSlider.activeBackground': `${soft}80`,
      'widget.shadow': '#00000000',
      'scrollbar.shadow': '#00000000',
    },
  };
}

/** Colours Monaco with the site's Shiki themes, now and whenever the reader switches between light and dark. */
export async function applyThemes(monaco: Monaco): Promise<void> {
  const highlighter = await createHighlighter(withEditorColours);
  // The first line compiles the grammar's expressions, which may take a second: cut short, it would stay uncoloured.
  shikiToMonaco(highlighter, monaco, { tokenizeTimeLimit: 0 });
  const show = (scheme: Scheme) =>
    monaco.editor.setTheme(scheme === 'dark' ? darkCodeTheme.name : lightCodeTheme.name);
  show(currentScheme());
  watchScheme(show);
}
