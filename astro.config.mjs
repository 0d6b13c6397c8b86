import { join } from 'node:path';
import { satteri } from '@astrojs/markdown-satteri';
import mdx from '@astrojs/mdx';
import preact from '@astrojs/preact';
import { defineConfig } from 'astro/config';
import { authorFiles } from './src/integrations/source-encoding.ts';
import { courseImports } from './src/integrations/course-imports.ts';
import { editorStyles } from './src/integrations/editor-styles.mjs';
import { formulaStyles } from './src/integrations/formula-styles.mjs';
import { guideLinks } from './src/integrations/guide-links.ts';
import { joinedUnits } from './src/loaders/lessons/joined-units.ts';
import { offlineFiles } from './src/integrations/offline-files.ts';
import { publishedFiles } from './src/integrations/published-files.ts';
import { courseRoot, root } from './src/loaders/root.ts';
import { siteHeaders } from './src/integrations/site-headers.ts';
import { siteMap } from './src/integrations/sitemap.ts';
import { darkCodeTheme, hangingIndent, lightCodeTheme, unhurried } from './src/styles/code-themes.mjs';

// The languages of `<Diagram>`: never shown as text, but Shiki must know their names to pass them on.
const diagramLanguages = ['dot', 'sequence'].map((name) => ({
  name,
  scopeName: `source.${name}`,
  patterns: [],
}));

/** Where the site will be served, for canonical links and the sitemap: `https://course.example`. */
const site = process.env.SITE_URL;

/** The course is Astro's root: `content/`, `katas/` and `public/` are found there, and `dist/` is written there. */
export default defineConfig({
  srcDir: join(root, 'src'),
  // Only our own components: Babel would go through all of Monaco on its way to the browser.
  integrations: [
    mdx(),
    preact({
      include: ['**/src/**/*.tsx', '**/content/**/*.tsx', '**/katas/**/*.tsx'],
      exclude: [], // Lockstep itself may lie in `node_modules`.
    }),
    offlineFiles(),
    publishedFiles(),
    ...(site ? siteMap() : []),
  ],
  ...(site && { site }),
  base: process.env.SITE_BASE ?? '/',
  devToolbar: { enabled: false },
  server: { headers: siteHeaders },
  markdown: {
    processor: satteri({ mdastPlugins: [joinedUnits, guideLinks] }),
    shikiConfig: {
      themes: { light: lightCodeTheme, dark: darkCodeTheme },
      defaultColor: false,
      langs: diagramLanguages,
      transformers: [unhurried, hangingIndent],
    },
  },
  vite: {
    cacheDir: '.cache/vite',
    plugins: [authorFiles(), courseImports(), editorStyles(), formulaStyles()],
    server: { fs: { allow: [courseRoot, root] } },
    // A small font within a style sheet would be fetched by every page.
    build: { assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined) },
    worker: { format: 'es' },
    // What only an island imports is found here when the server starts; found later, it would reload the page.
    optimizeDeps: {
      entries: [
        `${root.replaceAll('\\', '/')}/src/client/{editor,reader,workspace}/**/*.{ts,tsx}`,
        '!**/*.test.ts',
      ],
      rolldownOptions: { transform: { jsx: { runtime: 'automatic', importSource: 'preact' } } },
    },
    // esbuild and Vitest's command line run in Node only, at build time.
    ssr: {
      external: ['dts-bundle-generator', 'esbuild', 'typescript', 'vitest'],
    },
  },
});
