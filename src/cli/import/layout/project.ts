/** Reads the configuration of the project that an exercise is part of, without running any of it. */
import { dirname, join, resolve } from 'node:path';
import ts from 'typescript';
import { z } from '../../../domain/zod.ts';
import { descendants, parse } from '../syntax.ts';
import { findAbove, isFile, readSource } from './sources.ts';

const versionsSchema = z.record(z.string(), z.string()).optional();
const manifestSchema = z.object({
  name: z.string().optional(),
  main: z.string().optional(),
  source: z.string().optional(),
  dependencies: versionsSchema,
  devDependencies: versionsSchema,
});

const readJson = (path: string): unknown => ts.parseConfigFileTextToJson(path, readSource(path).text).config;

export const readManifest = (path: string): z.infer<typeof manifestSchema> =>
  manifestSchema.safeParse(readJson(path)).data ?? {};

/** The range of versions that the project of `file` wants of a package. */
export const wantedVersion = (file: string, name: string): string | undefined =>
  findAbove(dirname(file), 'package.json')
    .map(readManifest)
    .map(({ dependencies, devDependencies }) => dependencies?.[name] ?? devDependencies?.[name])
    .find(Boolean);

/** The project's file that `importer` means by `specifier`. Undefined for a package or a missing file. */
export function resolveImport(importer: string, specifier: string): string | undefined {
  const dir = dirname(importer);
  const targets = specifier.startsWith('.') ? [resolve(dir, specifier)] : aliasTargets(dir, specifier);
  const isFolder = /(?:^|\/)\.*$/.test(specifier);
  return targets
    .flatMap((target) => [...(isFolder ? [] : fileCandidates(target)), ...folderCandidates(target)])
    .find(isFile);
}

const extensions = ['.ts', '.js', '.mts', '.mjs', '.cts', '.cjs', '.tsx', '.jsx', '.json', '.d.ts'];

function fileCandidates(path: string): string[] {
  const stem = path.replace(/\.[cm]?js$/, '');
  // Tests of a library often import its build.
  const sourceStem = stem.replace(/([/\\])(?:dist|build|lib)(?=[/\\][^/\\]+$)/, '$1src');
  return [path, ...[stem, sourceStem].flatMap((each) => extensions.map((extension) => each + extension))];
}

function folderCandidates(dir: string): string[] {
  const manifest = join(dir, 'package.json');
  if (!isFile(manifest)) return fileCandidates(join(dir, 'index'));
  const { source, main = 'index' } = readManifest(manifest);
  return [source ?? main, `${main}/index`, 'index', 'src/index'].flatMap((entry) =>
    fileCandidates(join(dir, entry)),
  );
}

/** Where a name may lead: by `paths` in `tsconfig.json`, as the project's own package, or as the customary `@/`. */
function aliasTargets(dir: string, specifier: string): string[] {
  const byPaths = findAbove(dir, 'tsconfig.json', 'jsconfig.json').flatMap((config) => {
    const host = { ...ts.sys, readDirectory: (): string[] => [] };
    const { options } = ts.parseJsonConfigFileContent(readJson(config), host, dirname(config));
    const found = ts.resolveModuleName(specifier, config, { ...options, allowJs: true }, host).resolvedModule;
    return found && !found.isExternalLibraryImport ? [resolve(found.resolvedFileName)] : [];
  });
  const byManifest = findAbove(dir, 'package.json').flatMap((manifest) => {
    const root = dirname(manifest);
    if (/^[@~]\//.test(specifier))
      return [join(root, 'src', specifier.slice(2)), join(root, specifier.slice(2))];
    return readManifest(manifest).name === specifier && !wantedVersion(manifest, specifier) ? [root] : [];
  });
  return [...byPaths, ...byManifest];
}

/** The settings of Vitest or Jest that a draft takes over. */
export interface TestSettings {
  isJest: boolean;
  setupFiles: string[];
  /** The time limit of a test. */
  testMs: number;
  /** The methods of `vi` that run before each test. */
  resets: string[];
}

const configNames = ['vitest', 'jest', 'vite'].flatMap((tool) =>
  extensions.map((extension) => `${tool}.config${extension}`),
);

const resetMethods = {
  clearMocks: 'clearAllMocks',
  mockReset: 'resetAllMocks',
  resetMocks: 'resetAllMocks',
  restoreMocks: 'restoreAllMocks',
  unstubEnvs: 'unstubAllEnvs',
  unstubGlobals: 'unstubAllGlobals',
};

/** The default of both frameworks. */
const defaultTestMs = 5_000;

export function readTestSettings(suite: string): TestSettings {
  const [config = suite] = findAbove(dirname(suite), ...configNames, 'package.json');
  const { text, tree } = readSource(suite);
  const properties = descendants(parse(readSource(config).text, config)).filter(ts.isPropertyAssignment);
  const valuesOf = (key: string): ts.Expression[] =>
    properties
      .filter(({ name }) => name.getText().replace(/['"]/g, '') === key)
      .map(({ initializer }) => initializer);
  const setupFiles = ['setupFiles', 'setupFilesAfterEnv']
    .flatMap(valuesOf)
    .flatMap((value) => [value, ...descendants(value)].filter(ts.isStringLiteralLike))
    .flatMap((name) => resolveImport(config, `./${name.text.replace('<rootDir>', '')}`) ?? []);
  const ownLimits = descendants(tree)
    .filter(ts.isNumericLiteral)
    .filter(({ parent }) => /^(?:jest\.setTimeout\(|testTimeout:)/.test(parent.getText()));
  const limits = [...valuesOf('testTimeout').filter(ts.isNumericLiteral), ...ownLimits].map((limit) =>
    Number(limit.text),
  );
  // Since version 5, Vitest clears mocks unless it is told not to.
  const clearsMocks = Number(/\d+/.exec(wantedVersion(suite, 'vitest') ?? '')?.[0]) >= 5;
  const isOn = (key: string): boolean => {
    const [value] = valuesOf(key);
    return value ? value.getText() === 'true' : key === 'clearMocks' && clearsMocks;
  };
  const isVitest =
    /['"]vitest['"]|\bvi\.|import\.meta\.vitest/.test(text) || /vite(?:st)?\.config/.test(config);
  return {
    isJest: !isVitest,
    setupFiles,
    testMs: Math.max(defaultTestMs, ...limits),
    resets: Object.entries(resetMethods).flatMap(([key, method]) => (isOn(key) ? [method] : [])),
  };
}

/** The project's files from which `path` imports values. */
export const importedFiles = (path: string): string[] =>
  readSource(path).imports.flatMap(({ specifier, isErased }) =>
    specifier && !isErased ? (resolveImport(path, specifier) ?? []) : [],
  );

/** `roots` and everything that `next` leads to from them. */
export function reachable<T>(roots: readonly T[], next: (item: T) => Iterable<T>): T[] {
  const found = new Set(roots);
  for (const item of found) for (const each of next(item)) found.add(each);
  return [...found];
}
