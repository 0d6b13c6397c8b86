import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { readFiles } from '../loaders/files/folder.ts';
import { displayPath } from '../loaders/problems.ts';
import { root } from '../loaders/root.ts';
import { CourseError } from '../domain/course-error.ts';
import { kataSchema } from '../domain/kata/kata.ts';

const templateDir = join(root, 'src/cli/templates/kata');

/**
 * `kata new`: creates a small, complete kata in `katas/<slug>` and returns the next steps. Throws a
 * `CourseError` if the slug is invalid or the folder already exists.
 */
export async function newKata(katas: string, slug: string): Promise<string> {
  if (!kataSchema.shape.slug.safeParse(slug).success) {
    throw new CourseError(
      `\`${slug}\` is not a valid kata name`,
      'Use lower-case words joined by hyphens: `bounded-queue`.',
    );
  }
  const dir = join(katas, slug);
  await mkdir(katas, { recursive: true });
  await mkdir(dir).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
    throw new CourseError(
      `\`${displayPath(dir)}\` already exists`,
      'Choose another name, or remove the folder.',
    );
  });
  for (const [path, text] of Object.entries((await readFiles(templateDir)) ?? {})) {
    const target = join(dir, instantiate(path, slug));
    await mkdir(dirname(target), { recursive: true });
    await writeFile(target, instantiate(text, slug));
  }
  return nextSteps(displayPath(dir), slug);
}

/** Replaces the word `template` with the slug, and the template's path to `katas/` with a kata's. */
const instantiate = (text: string, slug: string): string =>
  text.replaceAll('../../../../katas/', '../').replaceAll(/\btemplate\b/g, slug);

const nextSteps = (
  dir: string,
  slug: string,
): string => `${dir}: created a complete example kata, a bounded queue. To make it your own, edit:

  1. kata.json            the title, summary and stages; your editor completes the fields
  2. solution/ starter/   the reference solution, and the code that learners start with
  3. hidden/ samples/     one suite per stage, and the tests that learners see
  4. impostors.yaml       common mistakes, each with the test that must catch it
  5. brief.mdx hints.mdx  the task, and step-by-step hints

The comments in each file explain more. Check the kata as you go:

  npm run kata -- check ${slug}
`;
