import { askForNewPage } from './renewal.ts';
import { fetchFile, notImported } from './fetch-file.ts';

/** A static import as the build writes it. The hash in the name tells it from code that a string quotes. */
export const staticImports = /\b(?:from|import)\s?"(\.\/[^"]+\.[\w-]{8}[^"]*\.js)"/g;

/** What each script that has come imports. Every script that imports another has its own copy of this module; all share the map. */
const known = ((globalThis as { lockstepImports?: Map<string, string[]> }).lockstepImports ??= new Map());

/** Fetches a script and all that it imports, none of them twice. */
export async function fetchWithImports(url: URL, seen = new Set<string>()): Promise<void> {
  if (seen.has(url.href)) return;
  seen.add(url.href);
  const paths: string[] = known.get(url.href) ?? importsIn(await (await fetchFile(url)).text());
  known.set(url.href, paths);
  await Promise.all(paths.map((path) => fetchWithImports(new URL(path, url), seen)));
}

const importsIn = (code: string): string[] => [...code.matchAll(staticImports)].map(([, path = '']) => path);

/**
 * Calls `load`, the `import()` of `path` (relative to `from`), once all its files have come: a browser remembers a failed import
 * as long as the page lives, but not a failed fetch. `src/integrations/offline-imports.ts` writes the calls.
 */
export async function fetchThen<T>(path: string, from: string, load: () => Promise<T>): Promise<T> {
  await fetchWithImports(new URL(path, from));
  try {
    return await load();
  } catch (cause) {
    // The network has gone in between, and the browser's cache has not answered.
    askForNewPage();
    throw Object.assign(new Error(`${path} could not be imported.`, { cause }), { name: notImported });
  }
}
