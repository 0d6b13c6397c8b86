import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';
import type { Files } from '../../domain/files.ts';
import { briefMarkdown } from './brief-markdown.ts';
import { cachedInBuild } from '../build-cache.ts';
import { editorTypes } from '../bundles/editor-types.ts';
import type { LoadedKata } from './katas.ts';
import { courseRoot, packageFolder, root } from '../root.ts';

interface PackageJson {
  version: string;
  engines?: { node?: string };
}
const readPackageJson = async (name: string): Promise<PackageJson> =>
  JSON.parse(await readFile(join(packageFolder(name), 'package.json'), 'utf8')) as PackageJson;

const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/**
 * The files that turn a learner's code into a standalone project, in which `npm install` and `npx vitest` work.
 * `lockstep` is not fetched from the registry; the project includes it as a local package.
 */
export async function kataProject({ kata }: LoadedKata, site: string | undefined): Promise<Files> {
  const brief = await readFile(join(courseRoot, 'katas', kata.slug, 'brief.mdx'), 'utf8');
  const [vitest, fastCheck, typescript] = await Promise.all(
    ['vitest', 'fast-check', 'typescript'].map(readPackageJson),
  );
  return {
    'README.md': readme(kata.title, briefMarkdown(brief, kata, site), vitest?.engines?.node),
    'package.json': json({
      name: kata.slug,
      private: true,
      type: 'module',
      scripts: { test: 'vitest run', types: 'tsc' },
      devDependencies: {
        'fast-check': fastCheck?.version,
        lockstep: 'file:./lockstep',
        typescript: typescript?.version,
        vitest: vitest?.version,
      },
    }),
    'tsconfig.json': json({
      compilerOptions: {
        target: 'ES2023',
        lib: ['ES2023', 'DOM', 'DOM.Iterable'],
        types: [],
        module: 'ESNext',
        moduleResolution: 'bundler',
        strict: true,
        allowImportingTsExtensions: true,
        skipLibCheck: true,
        noEmit: true,
      },
      include: ['*.ts'],
    }),
    'lockstep/package.json': json({
      name: 'lockstep',
      version: '0.0.0',
      private: true,
      type: 'module',
      exports: { './kit': { types: './kit.d.ts', default: './kit.js' } },
    }),
    'lockstep/kit.js': await bundleKit(),
    'lockstep/kit.d.ts': (await editorTypes())['node_modules/lockstep/kit/index.d.ts'] ?? '',
  };
}

const readme = (title: string, brief: string, node = ''): string => `# ${title}

\`\`\`sh
npm install
npx vitest
\`\`\`

runs the tests in this folder again after each change. It needs Node ${node}. The hidden tests are on the kata’s page: paste
your code there, or hand in this folder.

${brief}
`;

const bundleKit = cachedInBuild(async (): Promise<string> => {
  const { outputFiles } = await build({
    entryPoints: [join(root, 'src/kit/index.ts')],
    bundle: true,
    format: 'esm',
    target: 'es2023',
    external: ['fast-check'],
    write: false,
    charset: 'utf8',
  });
  return outputFiles[0]?.text ?? '';
});
