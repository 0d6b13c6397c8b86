import { spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { writeContents, zip } from '../classroom/class-fixture.ts';
import { loadKata } from '../loaders/katas/katas.ts';
import { follow, guideSteps, linkCommand, type GuideStep } from '../testing/follow-guide.ts';
import { tempFolderForTest } from '../testing/temp-folder.ts';
import { newCourse } from './new-course.ts';

async function createCourse(): Promise<string> {
  const course = tempFolderForTest();
  await newCourse(course, () => Promise.resolve('vendor/lockstep.tgz'));
  await linkCommand(course);
  return course;
}

/** Docker would download an image, and not every machine has `jq`. */
const canRun = ({ text }: GuideStep): boolean =>
  !/\bdocker\b/.test(text) && !(/\bjq\b/.test(text) && spawnSync('jq', ['--version']).error);

/** What an instructor downloads from Canvas: Ada has solved the kata, and Alan has not begun. */
async function download(course: string): Promise<void> {
  const { solution, starter } = await loadKata(join(course, 'katas/bounded-queue'));
  const files = {
    'lovelaceada_101_9001_bounded-queue.ts': solution['bounded-queue.ts'] ?? '',
    'turingalan_102_9002_bounded-queue.ts': starter['bounded-queue.ts'] ?? '',
  };
  await writeContents(join(course, 'submissions'), files);
  await writeContents(course, {
    'submissions.zip': zip(files),
    'gradebook.csv': `Student,ID,SIS User ID,SIS Login ID,Section,A bounded queue (55)
    Points Possible,,,,,100
"Lovelace, Ada",101,s101,ada,A,
"Turing, Alan",102,s102,alan,A,
`,
  });
}

// The guide's commands are for a POSIX shell.
describe.skipIf(process.platform === 'win32')('followed word for word in a new course', () => {
  test('“Your first kata” gives a kata that passes its check', async () => {
    // `createCourse` stands in for the installation, which takes a minute.
    const [installation, ...steps] = await guideSteps('your-first-kata.md');
    expect(installation?.text).toContain('course new');
    const printed = await follow(await createCourse(), steps);
    expect(printed).toHaveLength(3);
    for (const output of printed) expect(output).toMatch(/\n\d+ passed, 0 failed\n$/);
    expect(printed[1]).toContain('`linear` is caught by `doubles the delay on every retry`');
    expect(printed[2]).toMatch(/the samples pass[^]*stays at five seconds/);
  });

  test('“Grade a class” works before there is a download, and then grades one', async () => {
    const course = await createCourse();
    const steps = [...(await guideSteps('grading-a-class.md')), ...(await guideSteps('back-to-the-lms.md'))];
    const [trial] = await follow(course, steps.slice(0, 1));
    expect(trial).toContain('1 passed, 1 failed');
    await download(course);
    await follow(course, steps.slice(1).filter(canRun));
    // The adjustments, which come last, apply when the class is graded again.
    await follow(course, steps.slice(1, 2));
    const grades = await readFile(join(course, 'grades/grades.csv'));
    const rows = parse<Record<string, string>>(grades, { bom: true, columns: true, delimiter: [',', ';'] });
    expect(rows.map(({ id, state, points }) => [id, state, points])).toEqual([
      ['101', 'passed', '105'],
      ['102', 'failed', '60'],
    ]);
  });
});
