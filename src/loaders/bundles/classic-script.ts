import { join } from 'node:path';
import { build, type BuildOptions } from 'esbuild';
import { siteBase } from '../../domain/address.ts';
import { once } from '../../domain/once.ts';
import { root } from '../root.ts';

/** One of Lockstep's modules (`entry`, from its root) with all that it imports, as one script that needs no other file. */
export async function classicScript(entry: string, options: BuildOptions = {}): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(root, entry)],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    ...options,
    write: false,
  });
  return (outputFiles[0]?.text ?? '').trim();
}

/** What a script needs in `define` to know the site's base path, as Vite's modules do. */
export const defineBase = (base: string): Record<string, string> => ({
  'import.meta.env': JSON.stringify({ BASE_URL: base }),
});

/** Every page asks for it. */
export const recoveryScript = once(() =>
  classicScript('src/client/offline/head-script.ts', { define: defineBase(siteBase) }),
);
