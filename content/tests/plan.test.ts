import { expect, test } from 'vitest';
import { checkCourse, homelessSections } from '../../src/domain/course.ts';
import { placeLessons } from '../../src/domain/places.ts';
import { readOutline, readPlan } from '../../src/loaders/course-files.ts';
import { listKatas } from '../../src/loaders/katas/katas.ts';
import { readLessons } from '../../src/loaders/lessons/lesson-files.ts';

const sections = await readOutline();
const places = placeLessons(await readPlan(), await readLessons());

test('every required section of the documents has its place in the course', () => {
  expect(sections.filter(({ required }) => required)).toHaveLength(634);
  expect(homelessSections(places, sections)).toEqual([]);
});

test('every lesson, written or to come, names only what exists and needs only what comes before it', async () => {
  const katas = await listKatas();
  expect(() => checkCourse(places, { sections, katas })).not.toThrow();
});
