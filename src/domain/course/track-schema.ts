import { z } from '../zod.ts';

const stepsSchema = z
  .array(
    z.union(
      [
        z.strictObject({ lesson: z.string() }),
        z.strictObject({ kata: z.string() }),
        z.strictObject({ challenge: z.string(), beforeLessons: z.boolean().optional() }),
        z.strictObject({ interview: z.string() }),
      ],
      {
        error:
          'must be `{ "lesson": "<part>/<lesson>" }`, `{ "kata": "<slug>" }`, `{ "challenge": "<slug>" }` or `{ "interview": "<slug>" }`',
      },
    ),
  )
  .min(1);
export type StepEntry = z.infer<typeof stepsSchema>[number];

const titleSchema = z.string().min(3).max(60);
const sentenceSchema = z.string().min(20).max(240);
const formerIdSchema = z
  .string()
  .regex(/^(unit|day|week)-\d+(-\d+)?$/, 'must be a unit’s ID, such as `day-2-1`');
const unitExtras = { optional: stepsSchema.optional(), formerIds: z.array(formerIdSchema).optional() };
const unitsSchema = z
  .array(z.strictObject({ title: titleSchema, outcome: sentenceSchema, steps: stepsSchema, ...unitExtras }))
  .min(1);
const contents = { steps: stepsSchema.optional(), units: unitsSchema.optional() };

const periodSchema = z
  .strictObject({ title: titleSchema, outcome: sentenceSchema.optional(), ...contents, ...unitExtras })
  .refine(({ steps, units }) => !steps !== !units, 'must have either `steps` or `units`')
  .refine(({ outcome, units }) => !(outcome && units), 'has `units`, so each `outcome` belongs in its unit')
  .refine(
    ({ optional, formerIds, units }) => !(units && (optional ?? formerIds)),
    'has `units`, so `optional` and `formerIds` belong in a unit',
  );
export type PeriodEntry = z.infer<typeof periodSchema>;

const trackSchema = z
  .strictObject({
    id: z.string().regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'must be lower-case words joined by hyphens'),
    title: titleSchema,
    about: sentenceSchema,
    ...contents,
    days: z.array(periodSchema).min(1).optional(),
    weeks: z.array(periodSchema).min(1).optional(),
  })
  .refine(
    ({ steps, days, weeks, units }) => [steps, days, weeks, units].filter(Boolean).length === 1,
    'must have either `steps` or `days` or `weeks` or `units`',
  );
export type TrackEntry = z.infer<typeof trackSchema>;

/** The schema of `content/tracks.json`. */
export const tracksSchema = z.array(trackSchema);
