import { posix } from 'node:path';
import type { Files } from '../../domain/files.ts';

/** The files with a name in `roots`, and all that they import. */
export function reachable(files: Files, roots: readonly string[]): Files {
  const paths = Object.keys(files);
  const found: Record<string, string> = {};
  const waiting = roots.filter((path) => Object.hasOwn(files, path));
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    if (Object.hasOwn(found, path)) continue;
    const text = files[path] ?? '';
    found[path] = text;
    for (const [, name = ''] of text.matchAll(relative)) {
      const stem = stemOf(posix.join(posix.dirname(path), name));
      waiting.push(...paths.filter((one) => [stem, `${stem}/index`].includes(stemOf(one))));
    }
  }
  return found;
}

/** Every text that looks like the path of a file beside this one: one too many does no harm. */
const relative = /['"`](\.{1,2}\/[^'"`\n]+)['"`]/g;

const stemOf = (path: string): string => path.replace(/\.[cm]?[jt]s$/, '');
