import type { MdxNode } from '../../loaders/lessons/mdx-tree.ts';
import { CourseError } from '../../domain/course-error.ts';

/** What an expression may begin with, though the text declares it nowhere: keywords, and what Astro gives to MDX. */
const predefined = new Set(
  'async await class false function import new null this true typeof void file frontmatter props url getHeadings Fragment'.split(
    ' ',
  ),
);

/** The name at the start of an expression, unless it is the parameter of an arrow function. */
const leadingName = /^\s*([\p{ID_Start}_$][\p{ID_Continue}$]*)(?![\p{ID_Continue}$]|\s*=>)/u;

/**
 * Throws a `CourseError` at braces that begin with a name which is not `declared`. Mostly they were meant as text, as
 * in `GET /users/{id}`; MDX runs them, and the build stops.
 */
export function checkBraces(node: MdxNode, declared: ReadonlySet<string>, location: string): void {
  for (const code of expressionsOf(node)) {
    const [, name] = leadingName.exec(code) ?? [];
    if (name === undefined || declared.has(name) || predefined.has(name) || name in globalThis) continue;
    throw new CourseError(
      `\`${location}\`: \`{${code}}\` is run as code, and there is no \`${name}\``,
      'If it is text, write `\\{`, or in an attribute quotation marks; otherwise import it.',
    );
  }
}

function expressionsOf({ type, value = '', attributes = [] }: MdxNode): string[] {
  if (type.endsWith('Expression')) return [value];
  return attributes.flatMap(
    (attribute) => (attribute.value as { value?: string } | null | undefined)?.value ?? [],
  );
}
