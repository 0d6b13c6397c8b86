import { existsSync } from 'node:fs';
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tracksSchema } from '../../src/domain/course/track-schema.ts';
import { root } from '../../src/loaders/root.ts';
import { follow, guideSteps, linkCommand } from '../../src/testing/follow-guide.ts';
import { tempFolderForTest } from '../../src/testing/temp-folder.ts';

const page = 'teaching-this-course.md';

test('the guide’s syllabus is the track’s', async () => {
  const tracks = tracksSchema.parse(JSON.parse(await readFile(join(root, 'content/tracks.json'), 'utf8')));
  const { weeks = [] } = tracks.find(({ id }) => id === 'semester') ?? {};
  const guide = await readFile(join(root, 'content/guide', page), 'utf8');
  const rows = [...guide.matchAll(/^\| \d+ +\| (.+?) +\|(.*)\|(.*)\|$/gm)];
  const steps = (kind: string, cell = ''): object[] =>
    [...cell.matchAll(/`(.+?)`/g)].map(([, slug]) => ({ [kind]: slug }));
  expect(weeks).toHaveLength(13);
  expect(
    rows.map(([, title, katas, challenges]) => [title, steps('kata', katas), steps('challenge', challenges)]),
  ).toEqual(
    weeks.map((week) => {
      const all = (week.units ?? [week]).flatMap((unit) => unit.steps ?? []);
      const challenges = all.flatMap((step) => ('challenge' in step ? { challenge: step.challenge } : []));
      return [week.title, all.filter((step) => 'kata' in step), challenges];
    }),
  );
});

test.skipIf(process.platform === 'win32')(
  'following “Teach with this course” gives a copy whose private test is graded',
  { timeout: 400_000 },
  async () => {
    const copy = tempFolderForTest();
    for (const folder of ['content', 'katas', 'public'])
      await cp(join(root, folder), join(copy, folder), { recursive: true });
    await cp(join(root, 'src/cli/templates/course/package.json'), join(copy, 'package.json'));
    await linkCommand(copy);
    // With the results that `course check` has cached for the original, it does not repeat every simulation and query.
    for (const cache of ['.cache/course-check.json', '.cache/postgres'])
      if (existsSync(join(root, cache))) await cp(join(root, cache), join(copy, cache), { recursive: true });
    // A build takes minutes. `e2e/kata/assignment.spec.ts` builds a small course with private tests.
    const steps = (await guideSteps(page)).filter(({ text }) => !text.includes('npm run build'));
    await follow(copy, steps);
    expect(await readFile(join(copy, 'grades-trial/junit.xml'), 'utf8')).toContain(
      'a scan of 500 other keys',
    );
  },
);
