import { createHash } from 'node:crypto';

/** The path in a built site for a file called `name` with this content. */
export function hashedName(name: string, source: string | Uint8Array): string {
  const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
  return `_astro/${name.replace('.', `.${hash}.`)}`;
}
