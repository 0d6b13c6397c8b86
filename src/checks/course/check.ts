import { heed } from '../../loaders/problems.ts';
import { checkQuoted } from '../../loaders/lessons/quoted-numbers.ts';
import { courseRoot, isCourse } from '../../loaders/root.ts';
import { CourseError } from '../../domain/course-error.ts';
import { checkCourse, checkKatas } from '../../domain/course.ts';
import { checkGlossary } from '../../domain/glossary.ts';
import { placeLessons } from '../../domain/places.ts';
import { createNotes, type Check } from '../kata/check-results.ts';
import { releaseReminders } from '../kata/released.ts';
import { judgeKatas } from './check-katas.ts';
import { judgeFormerAnchors, judgeLinks } from './check-links.ts';
import { judgeSnippets } from './check-snippets.ts';
import { judgeText } from './check-text.ts';
import { openMemory, type Memory } from '../cache.ts';
import { readCourse, type ReadCourse } from './read-course.ts';
import { mapSite } from './site-map.ts';
import { unusedTerms } from './unused-terms.ts';

/**
 * Finds what would stop a build of the course, or shame a lesson in it, without building it. `tell` hears each check as
 * soon as it is decided.
 */
export async function checkWholeCourse(tell: (check: Check) => void): Promise<Check[]> {
  if (!isCourse(courseRoot))
    throw new CourseError(
      `\`${courseRoot}\` holds no course`,
      'Name the folder that has `content/course.json`, or make one with `course new`.',
    );
  const { checks, note, remind, attempt } = createNotes(tell);
  const unreadable: string[] = [];
  const course = await readCourse(unreadable);
  note('every file can be read, and says what it must', unreadable);
  const { texts, terms, designs, katas, unread } = course;
  const isWhole = unreadable.length === 0;

  const memory = await openMemory('course-check');
  note('katas can be built, and name tests that they have', await judgeKatas(katas, memory));
  if (isWhole) await attempt('everything has its place, and names what exists', () => checkNames(course));
  const named = { terms, designs, katas: isWhole ? katas.map(({ kata }) => kata) : undefined };
  const found = await Promise.all(texts.map((text) => judgeText(text, text.tree, named)));
  note('components are known, and say what they must', found.flat());
  const site = await mapSite(texts, unread, named);
  const links = texts.flatMap((text) => [...judgeLinks(text, site), ...judgeFormerAnchors(text)]);
  note('links lead somewhere', links);
  if (isWhole) note('every term of the glossary is in some text', unusedTerms(terms ?? [], texts));

  remind('versions of katas are those of their files', await releaseReminders(katas));

  const printed: string[] = [];
  for (const text of texts) {
    const wrong = await heed(printed, () => judgeSnippets(text, memory));
    printed.push(...(wrong ?? []));
  }
  note('programs print what is recorded', printed);
  note('numbers from the lab are what it measures', await judgeNumbers(course, memory));
  await memory.save();
  return checks;
}

function checkNames({ plan = [], outline = [], terms = [], lessons, katas }: ReadCourse): Promise<void> {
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
async function judgeNumbers({ lessons, designs }: ReadCourse, { recall }: Memory): Promise<string[]> {
  if (!designs) return [];
  const quoting = lessons.filter(({ mdx }) => mdx.includes('#w-'));
  const quoted = quoting.map((lesson) =>
    recall([lesson.mdx, [...designs]], () => checkQuoted([lesson], designs)),
  );
  return (await Promise.all(quoted))
    .flat()
    .flatMap(({ file, text, link, problem }) =>
      problem === undefined ? [] : [`\`${file}\`: [${text}](${link}): ${problem}`],
    );
}
