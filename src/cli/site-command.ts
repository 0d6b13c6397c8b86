/** Astro's commands on the course: `dev`, `build`, `preview`, with the options that Astro has for them. */
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { linkPackages } from '../integrations/link-packages.ts';
import { courseRoot, packageFolder, root } from '../loaders/root.ts';

// Astro would tell its makers what is built, and authors of versions that Lockstep does not take.
Object.assign(process.env, { ASTRO_TELEMETRY_DISABLED: '1', ASTRO_DISABLE_UPDATE_CHECK: 'true' });
process.chdir(courseRoot); // Astro builds beside `dist/` only below the working folder.
await linkPackages();
const config = relative(courseRoot, join(root, 'astro.config.mjs'));
process.argv.push('--root', courseRoot, '--config', config);
await import(pathToFileURL(join(packageFolder('astro'), 'bin/astro.mjs')).href);
