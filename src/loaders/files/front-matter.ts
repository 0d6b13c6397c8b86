import { CourseError } from '../../domain/course-error.ts';
import { readYaml } from './yaml.ts';

/** What stands between two lines `---` at the top of an MDX text. */
const fenced = /^\s*---[ \t]*\n(?:([\s\S]*?)\n)?---[ \t]*(?:\n|$)/;

/** The front matter of an MDX text, `{}` if it has none. Throws a `CourseError` that says in which line of `file` it breaks. */
export function readFrontMatter(mdx: string, file: string): unknown {
  const [whole, yaml = ''] = fenced.exec(mdx) ?? [];
  if (whole === undefined) {
    if (!/^\s*---[ \t]*\n/.test(mdx)) return {};
    throw new CourseError(`\`${file}\`: its front matter has no end`, 'Write a line `---` below it.');
  }
  const above = whole.slice(0, whole.indexOf('---')).split('\n').length;
  const { raw, faults } = readYaml(yaml, above);
  if (faults.length === 0) return raw ?? {};
  const [, line = '', fault = ''] = /^line (\d+): ([^]*)$/.exec(faults.join(', ')) ?? [];
  throw new CourseError(`\`${file}:${line}\`: ${fault}`, 'Mend it in the front matter.');
}

/** An MDX text without its front matter. */
export const withoutFrontMatter = (mdx: string): string => mdx.replace(fenced, '');
