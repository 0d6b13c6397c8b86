import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import sitemap from '@astrojs/sitemap';
import type { AstroIntegration } from 'astro';

/** Astro's sitemap integration, without the pages that the build omits. */
export function siteMap(): AstroIntegration[] {
  let folder = '';
  let base = '/';
  const wasBuilt = (page: string): boolean =>
    existsSync(join(folder, decodeURI(new URL(page).pathname).slice(base.length), 'index.html'));
  return [
    {
      name: 'lockstep:site-map',
      hooks: {
        'astro:config:done': ({ config }) => {
          folder = fileURLToPath(config.outDir);
          base = config.base.replace(/\/?$/, '/');
        },
      },
    },
    sitemap({ filter: wasBuilt }),
  ];
}
