/** The files that an import of `path` can resolve to, in the order that Vite tries them. */
export const importCandidates = (path: string): string[] => {
  const stem = path.replace(/\/$/, '');
  const extensions = ['.mjs', '.js', '.mts', '.ts', '.json'];
  return [
    stem,
    stem.replace(/\.([cm]?)js$/, '.$1ts'),
    ...extensions.map((extension) => `${stem}${extension}`),
    ...extensions.map((extension) => `${stem === '' ? '' : `${stem}/`}index${extension}`),
  ];
};

/** The path that the relative import `specifier` names in the file `importer`. */
export function importedPath(importer: string, specifier: string): string {
  const parts = importer.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/');
}

/** Any string that looks like a relative path. A false match is harmless. */
export const relativeSpecifier = /['"`](\.{1,2}\/[^'"`\n]+)['"`]/g;

/** Every path that the file `importer`, whose code is `text`, may import. */
export function possibleImports(importer: string, text: string): string[] {
  const matches = [...text.matchAll(relativeSpecifier)];
  return matches.flatMap(([, specifier = '']) => importCandidates(importedPath(importer, specifier)));
}
