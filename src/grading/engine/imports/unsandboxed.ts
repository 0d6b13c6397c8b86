import { createRequire } from 'node:module';
import type { EngineHost } from '../host.ts';
import { createLibraries, type Libraries } from './libraries.ts';

/**
 * The libraries for code that runs in an ordinary Node process and gets no verdict. It sees the real global `Buffer`,
 * so it gets Node's own versions of the supported modules.
 */
export function unsandboxedLibraries(
  packages: string | undefined,
  compile: EngineHost['compile'],
): Libraries {
  return createLibraries({ packages }, compile, createRequire(process.execPath));
}
