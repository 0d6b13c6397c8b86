import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';
import type { BuildOptions, Plugin } from 'esbuild';
import { CourseError } from '../../domain/course-error.ts';
import { writeFileAtomically } from '../../grading/runtimes/node/code-cache.ts';
import { courseRoot, realPath, root } from '../root.ts';

const engineDir = join(root, 'src/grading/engine');

interface Edit {
  why: string;
  find: RegExp;
  put: string;
  places: number;
}

/** Changes to Vitest's own text, each with the number of places where it applies: one more is as much a change as one less. */
const edits: Edit[] = [
  {
    why: 'matchers and the current expect stay out of reach of learner code',
    find: /globalThis(?=(?:\[|, )(?:MATCHERS_OBJECT|JEST_MATCHERS_OBJECT|ASYMMETRIC_MATCHERS_OBJECT|GLOBAL_EXPECT)\b)/g,
    put: '__vault',
    places: 18,
  },
  {
    why: 'so does the worker state',
    find: /globalThis(?=\[NAME_WORKER_STATE\])/g,
    put: '__vault',
    places: 2,
  },
  {
    why: 'only the watchdog outside judges time: it knows when nothing ran, and how slow the computer is',
    find: /if \(timeout <= 0 \|\| timeout === Number\.POSITIVE_INFINITY\) return fn;/g,
    put: 'return fn;',
    places: 1,
  },
  {
    why: 'time-outs are measured with the timers that were there before learner code',
    find: /globalThis(?=\[SAFE_TIMERS_SYMBOL\])/g,
    put: '__vault',
    places: 3,
  },
  {
    why: 'no reporter waits for news, so no timer of Vitest’s outlives a job',
    find: /throttle\(sendTasksUpdate, 100\)/g,
    put: '() => {}',
    places: 1,
  },
  {
    why: 'an assertion is counted without defining a property anew',
    find: /setState\(\{ assertionCalls: assertionCalls \+ 1 \}, expect\);/g,
    put: 'getState(expect).assertionCalls = assertionCalls + 1;',
    places: 1,
  },
  {
    why: 'an object of the learner’s cannot pass for an asymmetric matcher and call itself equal',
    find: /return !!obj && typeof obj === "object" && "asymmetricMatch" in obj && isA\("Function", obj\.asymmetricMatch\);/g,
    put: 'return obj instanceof AsymmetricMatcher;',
    places: 1,
  },
  {
    why: 'nor does it break the printing of what was compared',
    find: /val && val\.\$\$typeof === asymmetricMatcher;/g,
    put: 'val && val.$$$$typeof === asymmetricMatcher && typeof val.toAsymmetricMatcher === "function";',
    places: 1,
  },
  {
    why: 'what was thrown and is no error is told by its value',
    find: /if \(!_err \|\| typeof _err !== "object"\) return \{ message: String\(_err\) \};\s*const err = _err;/g,
    put: 'const err = toErrorObject(_err);',
    places: 1,
  },
  {
    why: 'the engine has its own module loader, and says so instead of failing inside Vitest',
    find: /(?<=function getImporter\(name\) \{)|resetModules\(state\(\)\.evaluatedModules\);/g,
    put: 'throw new Error("Mocking modules (`vi.mock`, `vi.resetModules` and the like) is not supported here: pass the dependency as an argument.");',
    places: 2,
  },
  {
    why: 'the headline and the printed values of a failed test are made for people; the page makes its own diff',
    find: /err\.diff = printDiffOrStringify\([^\n]+\n\s*err\.expected = prettifyValue\([^\n]+\n\s*err\.actual = prettifyValue\([^\n]+/g,
    put: 'describeComparison(err, inspect);',
    places: 1,
  },
];

/** Points Vitest's shared state at the vault; fails if a new version of Vitest no longer has the places. */
function privateVitest(): Plugin {
  return {
    name: 'private-vitest',
    setup({ onStart, onLoad, onEnd }) {
      const counts = new Map(edits.map((edit) => [edit, 0]));
      onStart(() => edits.forEach((edit) => counts.set(edit, 0)));
      onLoad({ filter: /node_modules[\\/]vitest[\\/]dist[\\/].*\.js$/ }, async ({ path }) => {
        let contents = await readFile(path, 'utf8');
        for (const edit of edits) {
          const places = contents.match(edit.find)?.length ?? 0;
          counts.set(edit, (counts.get(edit) ?? 0) + places);
          contents = contents.replace(edit.find, edit.put);
        }
        return { contents, loader: 'js' };
      });
      onEnd(() => {
        for (const [edit, count] of counts) if (count !== edit.places) throw stale(edit, count);
      });
    },
  };
}

const stale = ({ find, why, places }: Edit, count: number): CourseError =>
  new CourseError(
    `\`src/loaders/bundles/engine-bundle.ts\`: Vitest contains \`${find.source}\` ${String(count)} times, not ${String(places)} (${why})`,
    'Look the places up in node_modules/vitest/dist, and adapt the edit and its number.',
  );

const shared: BuildOptions = {
  bundle: true,
  write: false,
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: 'none',
  target: 'es2022',
  define: { 'process.env.NODE_ENV': '"production"' },
  mainFields: ['module', 'main'],
  conditions: ['import', 'module'],
  inject: [
    join(engineDir, 'vault.ts'),
    join(engineDir, 'failure-headline.ts'),
    join(engineDir, 'thrown-value.ts'),
  ],
  banner: { js: '"use strict";' },
  absWorkingDir: root,
  logLevel: 'silent',
  plugins: [privateVitest()],
};

const forNode: BuildOptions = {
  entryPoints: [join(engineDir, 'node-main.ts')],
  platform: 'neutral',
  external: ['node:*'],
};

const variants = {
  worker: { entryPoints: [join(engineDir, 'worker-main.ts')], format: 'iife', platform: 'neutral' },
  node: { ...forNode, format: 'esm' },
  // V8 hands out what it has compiled of a script, but not of a module that has run.
  'node-script': { ...forNode, format: 'cjs', supported: { 'dynamic-import': false } },
} satisfies Record<string, BuildOptions>;

const bundles = new Map<string, Promise<string>>();

/** The engine as one file: for the Worker, for a WebContainer's Node, or for this computer's. Built once a process. */
export function bundleEngine(variant: keyof typeof variants): Promise<string> {
  const cached = bundles.get(variant);
  if (cached) return cached;
  const bundle = build({ ...shared, ...variants[variant] }).then(
    ({ outputFiles }) => outputFiles?.[0]?.text ?? '',
  );
  bundles.set(variant, bundle);
  return bundle;
}

/** Writes the Node engine below `.cache` and returns its path; the same engine is written only once. */
export async function writeNodeEngine(): Promise<string> {
  const code = await bundleEngine('node-script');
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
  const folder = realPath(join(courseRoot, '.cache/engine'));
  const path = join(folder, `${hash}.cjs`);
  await mkdir(folder, { recursive: true });
  if (!existsSync(path)) writeFileAtomically(path, code);
  return path;
}
