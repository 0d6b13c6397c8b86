import * as monaco from 'monaco-editor/editor';
import 'monaco-editor/languages/definitions/typescript/register';
import { typescriptDefaults } from 'monaco-editor/languages/features/typescript/register';
import 'monaco-editor/features/register.all';
import { configureCompiler } from './compiler-options.ts';
import { fetchSiteJson } from '../loading/fetch-file.ts';
import { applyThemes } from './themes.ts';
import { provideWorkers } from './workers.ts';

export type Monaco = typeof monaco;

/** Prepares the page's one Monaco. This module is most of a megabyte: only `load.ts` imports it, when an editor is asked for. */
export async function setUp(): Promise<Monaco> {
  const [libraries] = await Promise.all([
    // Type declarations for the compiler: path below the root to text.
    fetchSiteJson<Record<string, string>>('/editor/types.json'),
    // Monaco would import these two later, and only once: without a network at that moment it would do without them for good.
    import('monaco-editor/languages/definitions/typescript/typescript'),
    import('monaco-editor/languages/features/typescript/tsMode'),
  ]);
  provideWorkers();
  configureCompiler(typescriptDefaults);
  for (const [path, text] of Object.entries(libraries))
    typescriptDefaults.addExtraLib(text, `file:///${path}`);
  await applyThemes(monaco);
  // Widths measured before the site's mono face has arrived would put the caret beside the letters.
  void document.fonts.ready.then(() => monaco.editor.remeasureFonts());
  return monaco;
}
