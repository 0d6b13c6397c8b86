/** Addresses in a page: what follows `href`, `src`, `poster` or `action` and begins at the site's root. */
const addresses = /(\s(?:href|src|poster|action|component-url|renderer-url)=")(\/(?!\/)[^"]*)"/g;

/**
 * Puts the site's base before each address of `html` that lacks it, so that lessons, briefs and components can write
 * `/lessons/` wherever the site is served.
 */
export function rebase(html: string, base: string): string {
  const prefix = base.replace(/\/$/, '');
  if (prefix === '') return html;
  return html.replace(addresses, (whole, attribute: string, path: string) =>
    hasPrefix(path, prefix) ? whole : `${attribute}${prefix}${path}"`,
  );
}

/** The folders at the top of a site that its pages name. */
const ownFolder = /^\/(?:_astro|cards|glossary|guide|katas|lab|lessons|offline|progress)(?:\/|$)/;

/** A site below `/katas/` has its own `/katas/` as well: there, only what follows tells whether the base is meant. */
function hasPrefix(path: string, prefix: string): boolean {
  if (!`${path}/`.startsWith(`${prefix}/`)) return false;
  return !ownFolder.test(prefix) || ownFolder.test(path.slice(prefix.length));
}
