import { z } from '../../domain/zod.ts';
import { partId } from './call.ts';
import { partSchema } from './parts.ts';

const sentence = z.string().min(20).max(240).regex(/[.?]$/, 'must be a sentence');
const title = z.string().min(3).max(60);

/** Something goes wrong with a part, at a moment of the run and for a while. */
export const faultSchema = z.strictObject({
  part: partId,
  does: z
    .enum(['die', 'slow', 'err', 'vanish', 'surge'])
    .describe(
      '`die`: is down and loses its work; `slow`: works `times` as long; `err`: fails a `share`; `vanish`: gives no answer; `surge`: clients ask `times` as often, a queue gets `times` messages at once',
    ),
  atMs: z.number().min(0).max(3_600_000).default(5_000).describe('from the beginning of what is measured'),
  forMs: z.number().min(1).max(3_600_000).default(10_000),
  instances: z.int().min(1).max(10_000).optional().describe('of a part that has several; without it, all'),
  times: z.number().min(0).max(1e7).default(10),
  share: z.number().min(0).max(1).default(1),
});
export type Fault = z.infer<typeof faultSchema>;

/** What the design has to hold: of a hundred requests, 99 are answered within `p99Ms`. */
export const objectiveSchema = z.strictObject({
  p99Ms: z.number().min(0.1).max(600_000).default(200),
  errors: z.number().min(0).max(1).default(0.01).describe('share of the requests that may fail'),
  queuedMs: z
    .number()
    .min(1)
    .max(3_600_000)
    .default(10_000)
    .describe('of a hundred messages in a queue, 99 are done within so many ms'),
});
export type Objective = z.infer<typeof objectiveSchema>;

/** Something to ask about before it is shown: faults with a name. */
export const incidentSchema = z.strictObject({
  title,
  about: sentence,
  faults: z.array(faultSchema).min(1),
});
export type Incident = z.infer<typeof incidentSchema>;

/** A system as data: what `simulate` runs. `parts` are by id; clients begin, and no call leads back. */
export const designSchema = z.strictObject({
  objective: objectiveSchema.prefault({}),
  parts: z.record(partId, partSchema),
  faults: z.array(faultSchema).default([]).describe('what happens in every run'),
  incidents: z.array(incidentSchema).default([]).describe('what the reader may let happen'),
});
export type Design = z.infer<typeof designSchema>;

/**
 * A change to a design. A part that is there gets the settings that are named, where `null` means the default; one that
 * is new needs its `kind`; `null` takes the part away. Everything else takes the place of what was there.
 */
export const changeSchema = z.strictObject({
  parts: z.record(partId, z.record(z.string(), z.unknown()).nullable()).default({}),
  objective: z.record(z.string(), z.unknown()).optional(),
  faults: z.array(z.unknown()).optional(),
  incidents: z.array(z.unknown()).optional(),
});
export type Change = z.infer<typeof changeSchema>;

/** A stage in the life of a design: what is changed, and what then gives way, at about which load. */
export const stepSchema = z.strictObject({
  title: title.describe('as the reader chooses it: `A cache`'),
  about: sentence.describe('what is changed, and why'),
  load: z
    .number()
    .min(0.01)
    .max(1e6)
    .default(1)
    .describe('at which the step begins, in times of `perSecond`'),
  change: changeSchema,
  gives: z
    .strictObject({
      part: partId.describe('the part that gives way first'),
      load: z.number().min(0.01).max(1e7).describe('at about which load, in times; tests allow 8 %'),
    })
    .optional()
    .describe('measured; without it, nothing gives way'),
});
export type Step = z.infer<typeof stepSchema>;

/** A file of `content/designs/`: a system that grows step by step, the first of which begins with nothing. */
export const designFileSchema = z.strictObject({
  $schema: z.string().optional(),
  title,
  about: sentence.describe('what it does, and what its difficulty is'),
  steps: z.array(stepSchema).min(1),
});
export type DesignFile = z.infer<typeof designFileSchema>;
