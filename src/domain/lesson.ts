import { z } from './zod.ts';

const slug = z.string().regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'must be lower-case words joined by hyphens');
const lessonId = z.string().regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'must be `<part>/<lesson>`');

/** The front matter of a lesson. Its part is its folder; its place in the part is that in `content/course.json`. */
export const lessonSchema = z.strictObject({
  topic: z.string().min(2).max(32).describe('the field’s own name for it, as lists and links say it'),
  title: z.string().min(3).max(80),
  promise: z
    .string()
    .min(20)
    .max(240)
    .regex(/^[^.!?]+[.!?]$/, 'must be one sentence: what the reader can do afterwards'),
  minutes: z.number().int().min(1).max(60).describe('reading time'),
  reviewed: z
    .string()
    .regex(/^20\d\d-(0[1-9]|1[0-2])$/, 'must be a month, such as 2026-12')
    .optional()
    .describe('the month in which its facts were last checked'),
  covers: z.array(z.string()).describe('section ids of `content/outline.json`'),
  prerequisites: z.array(lessonId).default([]),
  katas: z.array(slug).default([]),
  related: z.array(lessonId).default([]),
  furtherReading: z
    .array(
      z.strictObject({
        title: z.string(),
        by: z.string(),
        year: z.number().int().min(1930).max(2100).optional().describe('left out for an undated page'),
        url: z.url().optional(),
      }),
    )
    .default([]),
  formerAnchors: z
    .record(z.string(), z.string())
    .optional()
    .describe('for each anchor that a reworded heading had, the one that it has now'),
});
export type Lesson = z.infer<typeof lessonSchema>;

const fields = lessonSchema.shape;

/** A lesson in the plan: once it is written, nothing but its slug; until then, what its front matter will say. */
export const plannedLessonSchema = z.strictObject({
  slug,
  topic: fields.topic.optional(),
  title: fields.title.optional(),
  promise: fields.promise.optional(),
  covers: fields.covers.optional(),
  prerequisites: z.array(lessonId).optional(),
  katas: z.array(slug).optional(),
  widgets: z.array(slug).optional().describe('interactive pictures that the lesson will use'),
});
export type PlannedLesson = z.infer<typeof plannedLessonSchema>;

/** A part of the course, with its lessons in reading order. */
const partSchema = z.strictObject({
  id: slug.describe('also the folder of its lessons'),
  title: z.string(),
  about: z.string().min(40).max(240),
  lessons: z.array(plannedLessonSchema),
});
export type Part = z.infer<typeof partSchema>;

/** `content/course.json`: the whole course, written and to come, in reading order. */
export const courseSchema = z.array(partSchema);

/**
 * One section of the documents that the course follows, with the level of its heading, or a system that one
 * of them lists. What is `required` must be covered by some lesson.
 */
export const sectionSchema = z.strictObject({
  id: z.string(),
  title: z.string(),
  level: z.number().int().min(1).max(6).optional(),
  required: z.boolean(),
});
export type Section = z.infer<typeof sectionSchema>;
