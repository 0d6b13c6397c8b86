import { existsSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, extname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type BuildFailure, type Loader } from 'esbuild';
import { readAuthorFile } from '../../loaders/files/read-source.ts';
import { findImport } from '../../integrations/course-imports.ts';
import { shown } from '../../loaders/problems.ts';
import { courseRoot, findPackage } from '../../loaders/root.ts';
import { CourseError } from '../../domain/course-error.ts';
import { nearest } from '../../loaders/nearest.ts';

/** An `import` of a text: its address, and the exports that it asks for, `default` among them. */
export interface ImportStatement {
  source: string;
  names: string[];
}

/** The imports in a block of them. */
export const parseImports = (code: string): ImportStatement[] =>
  [...code.matchAll(/^import\b([^'"]*)['"]([^'"]+)['"]/gm)].map(([, clause = '', source = '']) => {
    const named = /\{[^}]*/.exec(clause)?.[0].match(/(?<=[{,]\s*)[\p{ID_Continue}$]+/gu) ?? [];
    return { source, names: /^\s*\w/.test(clause) ? ['default', ...named] : named };
  });

/** What Vite tries at the end of an address. */
const extensions = ['.mjs', '.js', '.mts', '.ts', '.jsx', '.tsx', '.json'].flatMap((extension) => [
  extension,
  `/index${extension}`,
]);

const isFileSpecifier = (source: string): boolean => /^(\.|lockstep\/)/.test(source);

/** The file, of the course or of Lockstep, that the text `file` imports as `source`; undefined if there is none. */
export function resolveImportedFile(source: string, file: string): string | undefined {
  if (!isFileSpecifier(source)) return undefined;
  const path = source.replace(/\?.*/, '');
  const found = path.startsWith('.')
    ? ['', ...extensions].map((extension) =>
        findImport(resolve(dirname(join(courseRoot, file)), path + extension)),
      )
    : [resolveLockstepExport(path)];
  return found.find(
    (candidate) => candidate !== undefined && existsSync(candidate) && statSync(candidate).isFile(),
  );
}

function resolveLockstepExport(source: string): string | undefined {
  try {
    return fileURLToPath(import.meta.resolve(source));
  } catch {
    return undefined; // It is not among the `exports` of our package.
  }
}

/** Throws a `CourseError` if an import of the text `file` names a package, a file or an export that is not there. */
export async function checkImport(
  { source, names }: ImportStatement,
  file: string,
  location: string,
): Promise<void> {
  if (!isFileSpecifier(source)) return checkPackage(source, location);
  const found = resolveImportedFile(source, file);
  if (found === undefined) {
    const hint = source.startsWith('.')
      ? 'Mend its path, which begins at this file.'
      : 'Mend its path: a widget is `lockstep/widgets/<name>/widget.tsx`.';
    throw new CourseError(`\`${location}\`: there is no file \`${source}\``, hint);
  }
  const exported = source.includes('?') ? undefined : await exportsOf(found);
  const missing = names.find((name) => exported?.includes(name) === false);
  if (missing === undefined) return;
  const [near] = nearest(missing, exported ?? [], 1);
  throw new CourseError(
    `\`${location}\`: \`${source}\` exports no \`${missing}\``,
    near === undefined
      ? 'Export it there.'
      : `Did you mean \`import ${near === 'default' ? missing : `{ ${near} }`}\`?`,
  );
}

function checkPackage(source: string, location: string): void {
  const [name] = /^(?:@[\w.-]+\/)?[\w.-]+(?=\/|$)/.exec(source) ?? [];
  if (name === undefined || isBuiltin(source) || (findPackage(name, courseRoot) ?? findPackage(name))) return;
  throw new CourseError(
    `\`${location}\`: there is no package \`${name}\``,
    'Install it; the path of a file begins with `./` or `../`.',
  );
}

/** What a script exports, unless only a build can tell; throws a `CourseError` where its syntax breaks. */
async function exportsOf(path: string): Promise<string[] | undefined> {
  if (!/\.[jt]sx?$/.test(path)) return undefined;
  const contents = (await readAuthorFile(path)) ?? '';
  const stdin = { contents, loader: extname(path).slice(1) as Loader };
  const { metafile } = await build({
    stdin,
    format: 'esm',
    write: false,
    metafile: true,
    logLevel: 'silent',
  }).catch((error: unknown) => {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (!first?.location) throw error;
    throw new CourseError(
      `\`${shown(path)}:${String(first.location.line)}\`: ${first.text}`,
      'Mend its syntax.',
    );
  });
  return /^export\s*\*\s*from/m.test(contents) ? undefined : Object.values(metafile.outputs)[0]?.exports;
}
