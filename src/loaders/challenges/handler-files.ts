/** The source files of a challenge with handlers. */
import { join } from 'node:path';
import { build, type BuildFailure, type Plugin } from 'esbuild';
import type { HandlerCode, HandlerEdit } from '../../lab/challenge/schema.ts';
import { readSourceFile } from '../files/read-source.ts';
import { realPath, root } from '../root.ts';

export async function readHandlerCode(
  readText: (name: string) => Promise<string>,
  problems: string[],
): Promise<HandlerCode> {
  const api = await readText('api.ts');
  const starter = await readText('handlers.ts');
  const workload = await bundleWorkload(await readText('workload.ts'), problems);
  return { api, starter, workload };
}

/** Compiles `workload.ts`, with what it uses of `library`, to one CommonJS module. */
export async function bundleWorkload(
  source: string,
  problems: string[],
  library = join(root, 'src/lab/handlers/index.ts'),
): Promise<string> {
  try {
    const { outputFiles } = await build({
      stdin: { contents: source, loader: 'ts', sourcefile: 'workload.ts' },
      bundle: true,
      write: false,
      format: 'cjs',
      platform: 'neutral',
      target: 'es2022',
      minify: true,
      // A course's own `tsconfig.json` is for editors.
      tsconfigRaw: {},
      logLevel: 'silent',
      plugins: [allowOnly(realPath(library))],
    });
    return outputFiles[0]?.text ?? '';
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (!errors) throw error;
    for (const { text, location } of errors)
      problems.push(
        `\`${location?.file ?? 'workload.ts'}:${location?.line ?? 1}\` does not compile: ${text}.`,
      );
    return '';
  }
}

/** Resolves `lockstep/lab` without looking in the course, and rejects the workload's other imports. */
const allowOnly = (library: string): Plugin => ({
  name: 'workload-imports',
  setup({ onResolve }) {
    onResolve({ filter: /.*/ }, ({ path, namespace }) => {
      const isInLibrary = namespace === 'file';
      if (isInLibrary) return undefined;
      if (path === 'lockstep/lab') return { path: library };
      const text = `it may import values only from \`lockstep/lab\`. For the types of \`${path}\`, write \`import type\``;
      return { errors: [{ text }] };
    });
  },
});

/** The handlers of a reference or an impostor: its own file if it has one, or else `base`, with its edits. */
export async function deriveHandlers(
  dir: string,
  file: string,
  base: string,
  edits: readonly HandlerEdit[],
  report: (problem: string) => void,
): Promise<string> {
  return edits.reduce(
    (text, { replace, with: next }) => {
      const matches = text.split(replace).length - 1;
      if (matches !== 1)
        report(`\`replace\` must match its handlers once, but \`${replace}\` matches ${matches} times.`);
      return text.replace(replace, () => next);
    },
    (await readSourceFile(join(dir, file))) ?? base,
  );
}
