import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { linkPackages } from '../integrations/link-packages.ts';
import { courseRoot, packageFolder, root } from '../loaders/root.ts';

/**
 * Runs Astro's `dev`, `build` or `preview` on the course. `options` are those that `commands.ts` declares, by Astro's
 * names. Astro ends the process itself, with its own exit code.
 */
export async function runAstro(command: string, args: readonly string[], options: object): Promise<boolean> {
  // No telemetry, and no notices of Astro versions that an author cannot install: Lockstep pins it.
  Object.assign(process.env, { ASTRO_TELEMETRY_DISABLED: '1', ASTRO_DISABLE_UPDATE_CHECK: 'true' });
  process.chdir(courseRoot); // Astro builds beside `dist/` only if that is below the working directory.
  await linkPackages();
  const config = relative(courseRoot, join(root, 'astro.config.mjs'));
  const flags = Object.entries<unknown>({ ...options, root: courseRoot, config })
    .filter(([name]) => name !== 'course')
    .map(([name, value]) => (value === true ? `--${name}` : `--${name}=${String(value)}`));
  // Astro's command line reads nothing but `process.argv`.
  process.argv.splice(2, Infinity, command, ...args, ...flags);
  await import(pathToFileURL(join(packageFolder('astro'), 'bin/astro.mjs')).href);
  return true;
}
