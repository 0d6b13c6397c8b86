import { createHighlighterCore, type HighlighterCore, type ThemeRegistration } from 'shiki/core';
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript';
import typescriptGrammar from 'shiki/langs/typescript.mjs';
import { darkCodeTheme, hangingIndent, lightCodeTheme, unhurried } from '../../styles/code-themes.mjs';

/** A highlighter for TypeScript; `themed` may add to each of the site's two themes. */
export const createHighlighter = (
  themed: (theme: typeof lightCodeTheme) => ThemeRegistration = (theme) => theme,
): Promise<HighlighterCore> =>
  createHighlighterCore({
    themes: [themed(lightCodeTheme), themed(darkCodeTheme)],
    langs: [typescriptGrammar],
    engine: createJavaScriptRegexEngine(),
  });

let sharedHighlighter: Promise<HighlighterCore> | undefined;

/** Prints code as the site's build does: a `<pre class="astro-code">`, coloured for light and dark. */
export async function printCode(code: string): Promise<string> {
  sharedHighlighter ??= createHighlighter();
  return (await sharedHighlighter).codeToHtml(code, {
    lang: 'typescript',
    themes: { light: lightCodeTheme.name, dark: darkCodeTheme.name },
    defaultColor: false,
    transformers: [unhurried, hangingIndent, astroAttributes],
  });
}

/** The class and the tab stop that Astro gives to printed code. */
const astroAttributes = {
  pre(node: { properties: Record<string, unknown> }): void {
    node.properties['class'] = 'astro-code';
    node.properties['tabindex'] = '0';
  },
};
