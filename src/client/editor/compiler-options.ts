import type { typescriptDefaults } from 'monaco-editor/languages/features/typescript/register';

type Defaults = typeof typescriptDefaults;

/** TypeScript's own numbers: Monaco's enums stop before `bundler`, `force` and ES2023. */
const ES2023 = 10;
const MODULE_ESNEXT = 99;
const RESOLVE_LIKE_A_BUNDLER = 100;
const EVERY_FILE_IS_A_MODULE = 3;

/**
 * As `katas/tsconfig.base.json` has them for the authors, but without `document` and `window`, which no runtime has. Learners may
 * also write what takes more than leaving out types, as enums and `constructor(private a: A)`: the grader runs it.
 * What it cannot run is marked by `refused-marks.ts`.
 */
export const compilerOptions = {
  target: ES2023,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts', 'lib.webworker.d.ts', 'lib.webworker.iterable.d.ts'],
  module: MODULE_ESNEXT,
  moduleResolution: RESOLVE_LIKE_A_BUNDLER,
  moduleDetection: EVERY_FILE_IS_A_MODULE,
  allowImportingTsExtensions: true,
  allowNonTsExtensions: true,
  noEmit: true,
  skipLibCheck: true,
  types: [],
  strict: true,
  isolatedModules: true,
};

/** Sets the compiler of the page's editors. */
export function configureCompiler(defaults: Defaults): void {
  const options: Record<string, unknown> = compilerOptions;
  defaults.setCompilerOptions(options as Parameters<Defaults['setCompilerOptions']>[0]);
  // A test imports its subject: the compiler must know every file, not only the tab that is open.
  defaults.setEagerModelSync(true);
}
