/** `node:path`, with POSIX paths on every system. The working directory is `/`. */
import path from 'path-browserify';
import { refuseMembers } from './errors.ts';

const { format } = path;
Reflect.deleteProperty(path, '_makeLong');

// Since Node 19, an extension needs no dot.
path.format = (parts) => format(/^[^.]/.test(parts.ext ?? '') ? { ...parts, ext: `.${parts.ext}` } : parts);

refuseMembers(path, 'path', 'win32 toNamespacedPath', 'use POSIX paths');
refuseMembers(path, 'path', 'matchesGlob', 'use a regular expression');

export { path };
