import type { Plugin } from 'vite';
import { toPosixPath } from '../domain/text.ts';
import { readAuthorFile } from '../loaders/files/read-source.ts';
import { contentDir } from '../loaders/course-files.ts';
import { readFrontMatter } from '../loaders/files/front-matter.ts';
import { katasDir } from '../loaders/katas/katas.ts';
import { shown } from '../loaders/problems.ts';

/** Makes Vite decode course files as the loaders do: see `src/loaders/files/read-source.ts`. */
export const authorFiles = (): Plugin => ({
  name: 'lockstep:author-files',
  enforce: 'pre',
  load: {
    filter: { id: /\/(content|katas)\// },
    async handler(id) {
      const [path = '', query] = id.split('?');
      const isCourseFile = [contentDir, katasDir].some((dir) => path.startsWith(`${toPosixPath(dir)}/`));
      if (!isCourseFile || !/\.(mdx?|json|ya?ml|http|tsx?|css)$/.test(path)) return undefined;
      if (query !== undefined && query !== 'raw') return undefined;
      const text = await readAuthorFile(path);
      if (text !== undefined && path.endsWith('.mdx')) readFrontMatter(text, shown(path));
      return query === 'raw' ? `export default ${JSON.stringify(text)}` : text;
    },
  },
});
