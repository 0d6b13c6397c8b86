import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, root } from '../loaders/root.ts';

const own = join(courseRoot, 'public/_headers');
const text = readFileSync(existsSync(own) ? own : join(root, 'public/_headers'), 'utf8');
const forAll = text
  .split(/^(?=\/)/m)
  .filter((rule) => /^\/\*\s/.test(rule))
  .join('');

/** The headers of every answer, as `public/_headers` says them to static hosts: our own servers send the same. */
export const siteHeaders: Record<string, string> = Object.fromEntries(
  [...forAll.matchAll(/^ +([\w-]+): (.+)$/gm)].map(([, name = '', value = '']) => [name, value]),
);
