import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BuildOptions, Plugin } from 'esbuild';
import { CourseError } from '../../domain/course-error.ts';
import { plural } from '../../domain/text.ts';
import { vitestPatches, type VitestPatch } from '../../grading/engine/vitest-patches.ts';
import { writeFileAtomically } from '../../grading/runtimes/node/code-cache.ts';
import { courseRoot, realPath, root } from '../root.ts';
import { bundleScript } from './bundle-script.ts';

const engineDir = join(root, 'src/grading/engine');

/** Applies `vitestPatches`, and fails the build if one does not match as often as it expects. */
function patchVitest(): Plugin {
  return {
    name: 'patch-vitest',
    setup({ onStart, onLoad, onEnd }) {
      const counts = new Map<VitestPatch, number>();
      onStart(() => vitestPatches.forEach((patch) => counts.set(patch, 0)));
      onLoad({ filter: /node_modules[\\/]vitest[\\/]dist[\\/].*\.js$/ }, async ({ path }) => {
        let contents = await readFile(path, 'utf8');
        for (const patch of vitestPatches) {
          const matches = contents.match(patch.pattern)?.length ?? 0;
          counts.set(patch, (counts.get(patch) ?? 0) + matches);
          contents = contents.replace(patch.pattern, patch.replacement);
        }
        return { contents, loader: 'js' };
      });
      onEnd(() => {
        for (const [patch, found] of counts)
          if (found !== patch.count) throw outdatedPatchError(patch, found);
      });
    },
  };
}

const outdatedPatchError = ({ pattern, reason, count }: VitestPatch, found: number): CourseError =>
  new CourseError(
    `\`src/grading/engine/vitest-patches.ts\`: Vitest contains \`${pattern.source}\` ${plural(found, 'time')}, not ${String(count)} (the patch ${reason})`,
    'Find the code in node_modules/vitest/dist, and update the patch and its count.',
  );

const shared: BuildOptions = {
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: 'none',
  target: 'es2022',
  define: { 'process.env.NODE_ENV': '"production"' },
  mainFields: ['module', 'main'],
  conditions: ['import', 'module'],
  inject: [
    join(engineDir, 'vault.ts'),
    join(engineDir, 'failures/failure-headline.ts'),
    join(engineDir, 'failures/thrown-value.ts'),
  ],
  banner: { js: '"use strict";' },
  logLevel: 'silent',
  plugins: [patchVitest()],
};

const forNode: BuildOptions = {
  entryPoints: [join(engineDir, 'node-main.ts')],
  platform: 'neutral',
  external: ['node:*'],
};

const variants = {
  worker: { entryPoints: [join(engineDir, 'worker-main.ts')], format: 'iife', platform: 'neutral' },
  'python-worker': {
    entryPoints: [join(engineDir, 'python-worker-main.ts')],
    format: 'iife',
    platform: 'neutral',
  },
  node: { ...forNode, format: 'esm' },
  // For the code cache: V8 can produce one from a script that has run, but not from a module.
  'node-script': { ...forNode, format: 'cjs', supported: { 'dynamic-import': false } },
} satisfies Record<string, BuildOptions>;

const bundles = new Map<string, Promise<string>>();

/** The engine as one file, for the Worker, a WebContainer or the local Node. Built once per process. */
export function bundleEngine(variant: keyof typeof variants): Promise<string> {
  const cached = bundles.get(variant);
  if (cached) return cached;
  const bundle = bundleScript({ ...shared, ...variants[variant] });
  bundles.set(variant, bundle);
  return bundle;
}

/** Writes the Node engine to `.cache`, unless an identical one is there, and returns its path. */
export async function writeNodeEngine(): Promise<string> {
  const code = await bundleEngine('node-script');
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
  const folder = realPath(join(courseRoot, '.cache/engine'));
  const path = join(folder, `${hash}.cjs`);
  await mkdir(folder, { recursive: true });
  if (!existsSync(path)) writeFileAtomically(path, code);
  return path;
}
