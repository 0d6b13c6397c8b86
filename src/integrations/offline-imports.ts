import type { Plugin } from 'vite';
import { once } from '../domain/once.ts';
import { classicScript } from '../loaders/bundles/classic-script.ts';

const helper = '__lockstepImports';

/** For a plugin that works on the browser's part of a build only. */
export const inBrowser = {
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'client',
} satisfies Partial<Plugin>;

/** Lets every `import()` of the built site be tried again after it has failed: see `src/client/loading/fetch-modules.ts`. */
export const repeatableImports = (): Plugin => ({
  name: 'lockstep:repeatable-imports',
  ...inBrowser,
  // A preload that fails is remembered like an import.
  config: () => ({ build: { modulePreload: false } }),
  async renderChunk(code, _chunk, _options, { chunks }) {
    const changed = fetchBeforeImports(code, Object.keys(chunks));
    return changed === code ? null : `${await helperCode()}\n${changed}`;
  },
});

/** The code of a chunk, in which each `import()` of one of the `chunks` first fetches that with all that it imports. */
export function fetchBeforeImports(code: string, chunks: readonly string[]): string {
  return code.replace(/\bimport\(["'`]\.\/([^"'`]+)["'`]\)/g, (call, name: string) =>
    chunks.some((chunk) => chunk.endsWith(`/${name}`))
      ? `${helper}.fetchThen("./${name}", import.meta.url, () => ${call})`
      : call,
  );
}

const helperCode = once(() => classicScript('src/client/loading/fetch-modules.ts', { globalName: helper }));
