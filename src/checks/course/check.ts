import { heed } from '../../loaders/problems.ts';
import { checkQuoted } from '../../loaders/lessons/quoted-numbers.ts';
import { courseRoot, isCourse } from '../../loaders/root.ts';
import { CourseError } from '../../domain/course-error.ts';
import { checkCourse, checkKatas } from '../../domain/course.ts';
import { checkGlossary } from '../../domain/glossary.ts';
import { placeLessons } from '../../domain/places.ts';
import { createRecorder, type CheckResult } from '../check-results.ts';
import { releaseReminders } from '../release-reminders.ts';
import { openCache, type CheckCache } from '../cache.ts';
import { checkImpostorNames } from '../../loaders/katas/impostor-names.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { bundleScene } from '../../loaders/bundles/scene-bundle.ts';
import { bundleServer } from '../../loaders/bundles/server-bundle.ts';
import { bundleSuites } from '../../loaders/bundles/suite-bundle.ts';
import type { CheckCache } from '../cache.ts';
import { printedBy } from '../../loaders/lessons/run-snippet.ts';
import { snippetsOf } from '../../loaders/lessons/runnable.ts';
import { checkFormerAnchors, checkLinks } from './check-links.ts';
import { checkComponents } from './check-components.ts';
import { readCourse, type LoadedCourse } from './read-course.ts';
import { buildSiteMap } from './site-map.ts';
import { unusedTerms } from './unused-terms.ts';
import type { CourseText } from './texts.ts';

/**
 * Finds what would stop a build of the course, or shame a lesson in it, without building it. `tell` hears each check as
 * soon as it is decided.
 */
export async function checkWholeCourse(onResult: (check: CheckResult) => void): Promise<CheckResult[]> {
  if (!isCourse(courseRoot))
    throw new CourseError(
      `\`${courseRoot}\` holds no course`,
      'Name the folder that has `content/course.json`, or make one with `course new`.',
    );
  const { checks, record, remind, attempt } = createRecorder(onResult);
  const unreadable: string[] = [];
  const course = await readCourse(unreadable);
  record('every file can be read, and says what it must', unreadable);
  const { texts, terms, designs, katas, unread } = course;
  const isReadable = unreadable.length === 0;

  const cache = await openCache('course-check');
  record('katas can be built, and name tests that they have', await checkKataBundles(katas, cache));
  if (isReadable)
    await attempt('everything has its place, and names what exists', () => checkReferences(course));
  const references = { terms, designs, katas: isReadable ? katas.map(({ kata }) => kata) : undefined };
  const componentProblems = await Promise.all(
    texts.map((text) => checkComponents(text, text.tree, references)),
  );
  record('components are known, and say what they must', componentProblems.flat());
  const site = await buildSiteMap(texts, unread, references);
  const links = texts.flatMap((text) => [...checkLinks(text, site), ...checkFormerAnchors(text)]);
  record('links lead somewhere', links);
  if (isReadable) record('every term of the glossary is in some text', unusedTerms(terms ?? [], texts));

  remind('versions of katas are those of their files', await releaseReminders(katas));

  const snippetProblems: string[] = [];
  for (const text of texts) {
    const wrong = await heed(snippetProblems, () => checkSnippets(text, cache));
    snippetProblems.push(...(wrong ?? []));
  }
  record('programs print what is recorded', snippetProblems);
  record('numbers from the lab are what it measures', await checkLabNumbers(course, cache));
  await cache.save();
  return checks;
}

function checkReferences({
  plan = [],
  outline = [],
  terms = [],
  lessons,
  katas,
}: LoadedCourse): Promise<void> {
  return Promise.resolve().then(() => {
    const places = placeLessons(plan, lessons);
    const ids = new Set(places.map(({ id }) => id));
    checkCourse(places, { sections: outline, katas: katas.map(({ kata }) => kata.slug) });
    checkKatas(
      katas.map(({ kata }) => kata),
      new Set(lessons.map(({ id }) => id)),
    );
    checkGlossary(terms, ids);
  });
}

/** Numbers that lessons quote from the lab, and that it does not measure. */
async function checkLabNumbers(
  { lessons, designs }: LoadedCourse,
  { memoize }: CheckCache,
): Promise<string[]> {
  if (!designs) return [];
  const quoting = lessons.filter(({ mdx }) => mdx.includes('#w-'));
  const quoted = quoting.map((lesson) =>
    memoize([lesson.mdx, [...designs]], () => checkQuoted([lesson], designs)),
  );
  return (await Promise.all(quoted))
    .flat()
    .flatMap(({ file, text, link, problem }) =>
      problem === undefined ? [] : [`\`${file}\`: [${text}](${link}): ${problem}`],
    );
}

/** What a build would stop for in the code of katas, which `kata check` then proves. */
async function checkKataBundles(katas: readonly LoadedKata[], { memoize }: CheckCache): Promise<string[]> {
  const problems: string[] = [];
  // One after the other: each has a watchdog, and all at once would slow each other down.
  for (const kata of katas) {
    await heed(problems, async () => {
      const suites = await bundleSuites(kata);
      if (kata.live) await bundleScene(kata);
      if (kata.requests) await bundleServer(kata);
      const { solution, impostors } = kata;
      await memoize([suites, solution, impostors], () => checkImpostorNames(kata).then(() => 'holds'));
    });
  }
  return problems;
}

/** Runs the programs of a text, and says which print something else than what is recorded. */
async function checkSnippets({ mdx, file }: CourseText, { memoize }: CheckCache): Promise<string[]> {
  const problems: string[] = [];
  if (!mdx.includes('<Runnable')) return problems;
  for (const { program, output, line } of snippetsOf(mdx, file)) {
    const printed = await memoize(program, () => outputOrError(program));
    if (printed === output) continue;
    const [expected, actual] = firstDifference(output, printed);
    problems.push(
      `\`${file}:${String(line)}\`: the program prints \`${actual}\`, and \`${expected}\` is recorded`,
    );
  }
  return problems;
}

function outputOrError(program: string): string {
  try {
    return printedBy(program);
  } catch (error) {
    return String(error);
  }
}

function firstDifference(one: string, other: string): [string, string] {
  const [lines, others] = [one.split('\n'), other.split('\n')];
  const at = lines.findIndex((line, index) => line !== others[index]);
  return [lines[at] ?? '', others[at < 0 ? lines.length : at] ?? ''];
}
