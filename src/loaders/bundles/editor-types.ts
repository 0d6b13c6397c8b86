import { generateDtsBundle } from 'dts-bundle-generator';
import { chaiNamespace } from './editor-types/chai.ts';
import { packageFolder, root } from '../root.ts';

/** The modules that a kata's files may import, each with where it is declared. */
const modules = {
  vitest: 'src/loaders/bundles/editor-types/vitest.ts',
  'lockstep/kit': 'src/kit/index.ts',
};

/** Packages whose declarations are copied in, so that each module is one self-contained file. */
const inlinedLibraries = ['lockstep', 'vitest', '@vitest/spy', '@vitest/mocker', 'fast-check', 'pure-rand'];

/** A build has this module twice, for its plugins and for its pages. */
const shared = globalThis as { lockstepEditorTypes?: Record<string, string> };

/** The declarations that the browser's TypeScript needs: path to text. Takes some seconds, once a process. */
export function editorTypes(): Record<string, string> {
  shared.lockstepEditorTypes ??= {
    'node_modules/@types/chai/index.d.ts': chaiNamespace(`${packageFolder('@types/chai')}/index.d.ts`),
    ...Object.fromEntries(
      Object.entries(modules).map(([name, entry]) => [`node_modules/${name}/index.d.ts`, bundle(entry)]),
    ),
  };
  return shared.lockstepEditorTypes;
}

function bundle(entry: string): string {
  const [text = ''] = generateDtsBundle(
    [
      {
        filePath: `${root}/${entry}`,
        libraries: { inlinedLibraries, allowedTypesLibraries: [] },
        output: { noBanner: true },
      },
    ],
    { preferredConfigPath: `${root}/src/loaders/bundles/editor-types/tsconfig.json` },
  );
  return text.replace(/\/\*\*[\s\S]*?\*\//g, withoutExamples);
}

/** A comment without its `@example` blocks: they are long, and a hover is read at a glance. */
const withoutExamples = (comment: string): string =>
  comment.replace(/\n[ \t]*\* @example[\s\S]*?(?=\n[ \t]*\* @(?!example)|\n?[ \t]*\*\/)/, '');
