import type { Files } from '../../../domain/files.ts';

/** Adds the extension if it is missing: `cache` becomes `cache.ts`. */
export const withExtension = (typed: string): string => {
  const name = typed.trim();
  return /^[^.]+(\.test)?$/.test(name) ? `${name}.ts` : name;
};

/** An error message for the learner, or undefined if the name is valid. */
export function validateFileName(name: string, others: readonly string[]): string | undefined {
  if (name === '') return 'A file needs a name.';
  if (/[/\\]/.test(name)) return 'Files lie side by side here, without folders.';
  if (!/\.ts$/.test(name)) return 'Only TypeScript runs here: the name must end in .ts.';
  if (!/^[\w-]+(\.test)?\.ts$/.test(name))
    return 'Use letters from a to z, digits, - and _, so that the name works on every computer.';
  const taken = others.find((other) => other.toLowerCase() === name.toLowerCase());
  return taken && `There is already a file ${taken}.`;
}

/** Renames a file and updates the imports of it. */
export function renameFile(files: Files, from: string, to: string): Files {
  const module = (path: string): string => path.replace(/\.ts$/, '');
  const imported = new RegExp(`(['"])\\./${module(from).replace('.', '\\.')}((?:\\.[jt]s)?\\1)`, 'g');
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path === from ? to : path,
      text.replace(imported, (_all, quote: string, end: string) => `${quote}./${module(to)}${end}`),
    ]),
  );
}
