import { createHash } from 'node:crypto';

/** The content-hashed path of a file in the built site. */
export function hashedName(name: string, source: string | Uint8Array): string {
  const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
  return `_astro/${name.replace('.', `.${hash}.`)}`;
}
