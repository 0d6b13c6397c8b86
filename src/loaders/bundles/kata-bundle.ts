import { dirname, join, posix, relative } from 'node:path';
import { build } from 'esbuild';
import type { BuildFailure, BuildOptions, Message, Plugin } from 'esbuild';
import { readAuthorFile } from '../files/read-source.ts';
import type { LoadedKata } from '../katas/katas.ts';
import { courseError, heed, shown } from '../problems.ts';
import { realPath } from '../root.ts';

const options = {
  bundle: true,
  write: false,
  format: 'cjs',
  platform: 'neutral',
  target: 'es2022',
  charset: 'utf8',
  // Names stay: titles and messages may be made from them. Comments go.
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: 'none',
  // The kata's own `tsconfig.json` is for editors.
  tsconfigRaw: {},
  // The engine loads modules with `require`; top-level `this` is what it is in Vitest.
  supported: { 'dynamic-import': false },
  define: { this: 'globalThis' },
  // esbuild would let these pass, and they would fail in front of a learner.
  logOverride: { 'empty-import-meta': 'error', 'unsupported-dynamic-import': 'error' },
  logLevel: 'silent',
} satisfies BuildOptions;

/** Code of a kata that is bundled to run beside a learner's files. */
export interface Bundling {
  /** What its authors call it, for errors. */
  what: 'suite' | 'scene' | 'server';
  /** Where it lies in the kata's folder; it imports nothing from outside of that. */
  folder: string;
  /** The files to start from, from `folder`. */
  entries: readonly string[];
  /** The packages that the engine gives it. */
  builtins: readonly string[];
  /** What the learner calls the file that is imported as `path` (from `folder`, without `./`), if it is theirs. */
  learners: (path: string) => string | undefined;
}

/**
 * Bundles each entry with its support files to CommonJS. What it shares with the learner stays an import: the
 * packages of the engine and the files of the workspace. Throws one `CourseError` with all that is wrong, by
 * file and line.
 */
export async function bundleFor(kata: LoadedKata, bundling: Bundling): Promise<string[]> {
  const folder = realPath(join(kata.dir, bundling.folder));
  const result = await build({
    ...options,
    absWorkingDir: folder,
    entryPoints: bundling.entries.map((entry) => ({ in: join(folder, entry), out: entry })),
    outdir: folder,
    plugins: [keepImports(folder, bundling), readFiles],
  }).catch((failure: BuildFailure) => {
    const problems = failure.errors.map((message) => describe(message, bundling.folder));
    throw courseError(
      `\`${shown(kata.dir)}\``,
      problems,
      `Then run \`npm run kata -- check ${kata.kata.slug}\`.`,
    );
  });
  const codes = new Map(result.outputFiles.map(({ path, text }) => [path, text]));
  return bundling.entries.map((entry) => codes.get(join(folder, `${entry}.js`)) as string);
}

/** Reads files as all that authors write is read, whatever they are saved in. */
const readFiles: Plugin = {
  name: 'author-files',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const problems: string[] = [];
      const contents = await heed(problems, () => readAuthorFile(path));
      return { contents: contents ?? '', loader: 'ts', errors: problems.map((text) => ({ text })) };
    });
  },
};

/** Leaves imports of the workspace and of the engine's packages as they are, and refuses all but files of the folder. */
function keepImports(root: string, bundling: Bundling): Plugin {
  return {
    name: 'keep-imports',
    setup({ onResolve }) {
      onResolve({ filter: /.*/ }, ({ kind, path, importer }) => {
        if (kind === 'entry-point') return undefined;
        if (bundling.builtins.includes(path)) return { path, external: true };
        if (!path.startsWith('.')) return { errors: [{ text: noPackages(path, bundling) }] };
        const file = posix.join(posixPath(relative(root, dirname(importer))), path);
        const learners = bundling.learners(file);
        if (learners !== undefined) return { path: `./${learners}`, external: true };
        if (file.startsWith('..')) return { errors: [{ text: outside(path, bundling) }] };
        return undefined;
      });
    },
  };
}

const posixPath = (path: string): string => path.replaceAll('\\', '/');

const noPackages = (path: string, { what, builtins, folder }: Bundling): string =>
  `a ${what} cannot import \`${path}\`: there is ${builtins.map((name) => `\`${name}\``).join(', ')}, ` +
  `the learner’s files and files in ${folderName(folder)}`;

const outside = (path: string, { folder }: Bundling): string =>
  `\`${path}\` lies outside ${folderName(folder)}: write a learner’s file as \`./name\`, and keep support files there`;

const folderName = (folder: string): string => (folder === '' ? 'the kata’s folder' : `\`${folder}/\``);

/** esbuild blames its output format for these, which means nothing to an author. */
const unsupported: [RegExp, string][] = [
  [/^Top-level await/, 'top-level `await` is not supported: await in a test or in `beforeAll`'],
  [/^"import\.meta"/, '`import.meta` is not supported: bundled files have no URL'],
  [/^This "import" expression/, '`import()` needs a string literal here: computed paths are not supported'],
];

const describe = ({ text: original, location }: Message, folder: string): string => {
  const text = unsupported.find(([pattern]) => pattern.test(original))?.[1] ?? original;
  const file = location && posix.join(folder, location.file);
  const place = location ? `\`${file}:${String(location.line)}\`: ` : '';
  return `${place}${text.replace(/"([^"\s]+)"/g, '`$1`')}.`;
};
