/** The npm packages that a kata declares. Each is named by a specifier, as in an import: `hono` or `hono/cors`. */

const specifierPattern = /^(?:@\w[\w.-]*\/)?\w[\w.-]*(?:\/[\w$-][\w.$-]*)*$/;

export const isPackageSpecifier = (text: string): boolean => specifierPattern.test(text);

/** The package that a specifier refers to: `hono` for `hono/cors`. */
export function packageNameOf(specifier: string): string {
  const segments = specifier.startsWith('@') ? 2 : 1;
  return specifier.split('/').slice(0, segments).join('/');
}
