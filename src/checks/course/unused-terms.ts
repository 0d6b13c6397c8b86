import type { Term } from '../../domain/glossary.ts';
import type { CourseText } from './texts.ts';

/** Terms of the glossary that no text of the course has, by any of their names. */
export function unusedTerms(terms: readonly Term[], texts: readonly CourseText[]): string[] {
  const allText = normalise(texts.map(({ mdx }) => mdx).join('\n'));
  return terms
    .filter(
      ({ term, aliases }) =>
        ![term, ...aliases].some((name) => formsOf(normalise(name)).some((form) => allText.includes(form))),
    )
    .map(({ term, file }) => `\`${file}\`: no text says \`${term}\`: use it, or take it out`);
}

const formsOf = (name: string): string[] => [name, name.replace(/y$/, 'ies')];

const normalise = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll('’', "'")
    .replaceAll(/[*_`]/g, '')
    .replaceAll(/[\s\u00a0-]+/g, ' ');
