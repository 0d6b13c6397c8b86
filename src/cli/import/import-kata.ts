import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { checkTexts } from '../../checks/kata/rules/check-texts.ts';
import { checkImpostorNames } from '../../loaders/katas/impostor-names.ts';
import { loadKata } from '../../loaders/katas/katas.ts';
import { displayPath } from '../../loaders/problems.ts';
import { CourseError } from '../../domain/course-error.ts';
import type { Files } from '../../domain/files.ts';
import { shorten, titleOf } from '../scaffold.ts';
import { stubOutFunctions, keepFirstTest, convertToVitest } from './rewrite-tests.ts';
import { readExercise, type ImportedExercise } from './read-exercise.ts';

/**
 * Creates a draft kata from an exercise with Vitest or Jest tests. Throws a `CourseError`, and writes nothing, if the
 * folder holds no exercise, the kata already exists or the draft would not load.
 */
export async function importKata(katas: string, folder: string): Promise<{ dir: string; slug: string }> {
  const exercise = await readExercise(resolve(folder));
  const slug = slugOf(exercise.name);
  const dir = join(katas, slug);
  if (existsSync(dir))
    throw new CourseError(
      `\`${displayPath(dir)}\` already exists`,
      'Rename the exercise’s folder, or remove this one.',
    );
  await mkdir(katas, { recursive: true });
  // A course ignores dot folders, so an interrupted import leaves no broken kata.
  const staging = await mkdtemp(join(katas, '.import-'));
  const staged = join(staging, slug);
  try {
    await writeDraft(staged, draft(exercise, slug));
    const problems = await loadProblems(staged);
    if (problems.length > 0)
      throw new CourseError(
        `\`${displayPath(resolve(folder))}\` was not imported, because its draft would not load:\n${problems.join('\n').replaceAll(`${displayPath(staging)}/`, '')}`,
        'Fix that in the exercise, and import it again.',
      );
    await rename(staged, dir);
  } finally {
    await rm(staging, { recursive: true });
  }
  return { dir, slug };
}

async function writeDraft(dir: string, files: Files): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    const file = join(dir, path);
    await mkdir(dirname(file), { recursive: true });
    const style = await resolveConfig(file);
    // Prettier would undo the escapes in MDX. A file that it cannot parse is reported when the draft is loaded.
    const formatted = path.endsWith('.mdx')
      ? text
      : await format(text, { ...style, filepath: file }).catch(() => text);
    await writeFile(file, formatted);
  }
}

/** Does with the kata what a build does. */
async function loadProblems(dir: string): Promise<string[]> {
  try {
    const kata = await loadKata(dir);
    await checkImpostorNames(kata);
    return await checkTexts(kata);
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    return [error.message.slice(0, -error.hint.length).trimEnd()];
  }
}

function draft(exercise: ImportedExercise, slug: string): Files {
  const { tests, solution, stub, instructions, blurb, entry, isJavaScript } = exercise;
  const title = titleOf(slug);
  const suites = Object.entries(tests).map(([path, text]) => ({
    path,
    text: convertToVitest(text),
    id: slugOf(path.replace(/\.test\.ts$/, '')),
  }));
  const stages = suites.map(({ id, path }) => ({
    id,
    title: suites.length === 1 ? title : titleOf(id),
    suite: path,
  }));
  // A kata's files are TypeScript, which runs JavaScript but would report its missing types.
  const header = isJavaScript ? '// @ts-nocheck\n' : '';
  const inFolder = (part: string, files: Files): Files =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`${part}/${path}`, header + text]));
  const kata = {
    $schema: '../kata.schema.json',
    slug,
    title,
    summary: summaryOf(title, blurb),
    difficulty: 'easy',
    concepts: [title.toLowerCase()],
    lessons: [],
    entry,
    stages,
    version: 1,
    draft: true,
  };
  const stageTexts = stages.map(({ id }) => `<Stage id="${id}">\n\nAll of the above.\n\n</Stage>\n`);
  const starter = Object.entries(solution).map(([path, text]) => [path, stubOutFunctions(text)]);
  return {
    'kata.json': JSON.stringify(kata),
    'tsconfig.json': '{ "extends": "../tsconfig.base.json" }',
    'brief.mdx': [markdownToMdx(instructions) || `Build ${title}.`, ...stageTexts].join('\n\n'),
    ...inFolder('starter', stub ?? (Object.fromEntries(starter) as Files)),
    ...inFolder('solution', solution),
    ...inFolder('hidden', Object.fromEntries(suites.map(({ path, text }) => [path, text]))),
    ...inFolder(
      'samples',
      Object.fromEntries(suites.slice(0, 1).map(({ path, text }) => [path, keepFirstTest(text)])),
    ),
  };
}

const slugOf = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-$/g, '') || 'exercise';

/** `kata.json` needs 20 to 240 characters. */
const summaryOf = (title: string, blurb = ''): string =>
  blurb.length >= 20
    ? shorten(blurb, 240)
    : `${blurb || `${title}.`} Describe in one sentence what is built here and why.`;

/** Escapes `<` and `{` outside code, where MDX would read them as a tag or an expression. */
const markdownToMdx = (markdown: string): string =>
  markdown
    .replace(/<!--[\s\S]*?-->/g, '')
    // Exercism's notes are prose in a fence.
    .replace(/^(~~~+|```+)exercism\/\w+\n([\s\S]*?)^\1$/gm, '$2')
    // The page already shows the kata's title.
    .replace(/^\s*# .*\n/, '')
    .split(/(^ *```[\s\S]*?^ *```|^~~~[\s\S]*?^~~~+|``[^\n]+?``|`[^`\n]+`)/m)
    .map((piece, index) => (index % 2 === 1 ? piece : escapeProse(piece)))
    .join('')
    .trim();

/** Also demotes headings to `###`, because the higher levels of a brief belong to the stages. */
const escapeProse = (prose: string): string =>
  prose
    .replace(/<(https?:[^>\s]+)>/g, '[$1]($1)')
    .replace(/(?<!\\)[<{]/g, '\\$&')
    // MDX would read an unindented paragraph that starts with either word as code.
    .replace(/^(?=(?:import|export)\s)/gm, ' ')
    .replace(/^##? /gm, '### ');
