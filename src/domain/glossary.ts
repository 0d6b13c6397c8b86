import { z } from './zod.ts';
import { CourseError } from './course-error.ts';

const sentence = z
  .string()
  .min(20)
  .max(240)
  .regex(/\.$/, 'must end with a full stop')
  .refine((text) => !/[.!?] \p{Lu}/u.test(text), 'must be one sentence');

/** A term of the field as `content/glossary/*.json` says it. */
export const termSchema = z.strictObject({
  term: z.string().min(2),
  aliases: z.array(z.string()).default([]).describe('other names, and forms that a plural -s does not make'),
  means: sentence.describe('one sentence, with a number or an example where it can have one'),
  lesson: z.string().describe('the lesson that teaches it, written or to come, as `<part>/<lesson>`'),
  see: z.array(z.string()).default([]).describe('ids of related terms: `read-repair`'),
});

/** A term with the id that links use, and the file that it stands in. */
export type Term = z.infer<typeof termSchema> & { id: string; file: string };

/** The id of a term: its words in lower case, joined by hyphens. */
export const termId = (term: string): string =>
  term
    .toLowerCase()
    .replaceAll(/['’]/g, '')
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '');

/** Throws a `CourseError` at the first name that two terms share, and at terms or lessons that do not exist. */
export function checkGlossary(terms: readonly Term[], lessons: ReadonlySet<string>): void {
  const names = new Map<string, Term>();
  for (const term of terms) {
    for (const name of namesOf(term)) {
      const other = names.get(name);
      if (other)
        throw termError(term, `\`${name}\` is also a name of \`${other.id}\``, 'Name each thing once.');
      names.set(name, term);
    }
  }
  const ids = new Set(terms.map(({ id }) => id));
  for (const term of terms) {
    const unknownId = term.see.find((id) => !ids.has(id) || id === term.id);
    if (unknownId)
      throw termError(term, `\`see\` names \`${unknownId}\`, which is no other term`, 'Name ids of terms.');
    if (!lessons.has(term.lesson)) {
      throw termError(
        term,
        `\`lesson\` names \`${term.lesson}\`, which is unknown`,
        'Take one of `content/course.json`.',
      );
    }
  }
}

/** The term that these words name: by its id, its name or an alias, in the singular or the plural. */
export function findTerm<T extends Term>(terms: readonly T[], words: string): T | undefined {
  const wanted = normalise(words);
  const forms = new Set([
    wanted,
    wanted.replace(/s$/, ''),
    wanted.replace(/es$/, ''),
    wanted.replace(/ies$/, 'y'),
  ]);
  return (
    terms.find(({ id }) => id === words) ??
    terms.find((term) => namesOf(term).some((name) => forms.has(name)))
  );
}

/** The term that `words` name in `file`; throws a `CourseError` if the glossary has none. */
export function termIn<T extends Term>(terms: readonly T[], words: string, file: string): T {
  const term = findTerm(terms, words);
  if (term) return term;
  throw new CourseError(
    `\`${file}\`: \`<Term>\` names \`${words}\`, which is not in the glossary`,
    'Add it to `content/glossary/`, or say which term is meant: `<Term id="read-repair">…</Term>`.',
  );
}

const normalise = (words: string): string =>
  words.toLowerCase().replaceAll('’', "'").replaceAll(/\s+/g, ' ').trim();

const namesOf = ({ term, aliases }: Term): string[] => [...new Set([term, ...aliases].map(normalise))];

const termError = ({ file, term }: Term, what: string, hint: string): CourseError =>
  new CourseError(`\`${file}\`, \`${term}\`: ${what}`, hint);
