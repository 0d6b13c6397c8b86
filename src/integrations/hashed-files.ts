import type { Plugin } from 'vite';
import { once } from '../domain/once.ts';
import { editorTypes } from '../loaders/bundles/editor-types.ts';
import { bundleEngine } from '../loaders/bundles/engine-bundle.ts';
import { bundleLab } from '../loaders/bundles/lab-scene.ts';
import { hashedName } from '../loaders/bundles/hashed-name.ts';
import { sandboxPage } from '../loaders/bundles/sandbox-page.ts';

/** What scripts fetch long after their page, and that has to fit them: the address that they write, and its name in a build. */
const files = [
  { address: '/engine/worker.js', name: 'grading-engine.js', make: once(() => bundleEngine('worker')) },
  { address: '/engine/node.mjs', name: 'node-engine.mjs', make: once(() => bundleEngine('node')) },
  { address: '/sandbox.html', name: 'sandbox.html', make: once(sandboxPage) },
  { address: '/lab/scene.js', name: 'lab-scene.js', make: once(bundleLab) },
  { address: '/editor/types.json', name: 'editor-types.json', make: () => JSON.stringify(editorTypes()) },
];

/**
 * Gives these files names with their hash in them, as Vite does for its own scripts. A page then gets those that it was built
 * with or none, whichever version the host or the service worker has by then.
 */
export function hashedFiles(): Plugin {
  const made = new Map<string, string>();
  return {
    name: 'lockstep:hashed-files',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    transform: {
      filter: { code: files.map(({ address }) => address) },
      async handler(code) {
        let changed = code;
        for (const { address, name, make } of files) {
          const around = changed.split(new RegExp(`["']${address}["']`));
          if (around.length === 1) continue;
          const source = await make();
          const fileName = hashedName(name, source);
          made.set(fileName, source);
          changed = around.join(JSON.stringify(`/${fileName}`));
        }
        return changed;
      },
    },
    generateBundle() {
      for (const [fileName, source] of made) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}
