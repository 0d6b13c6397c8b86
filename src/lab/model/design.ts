import { z } from '../../domain/zod.ts';
import { componentId } from './call.ts';
import { componentSchema } from './components.ts';

const sentence = z.string().min(20).max(240).regex(/[.?]$/, 'must be a sentence');
const title = z.string().min(3).max(60);

/** A fault injected into one component for a period of the run. */
export const faultSchema = z.strictObject({
  part: componentId,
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

/** The service-level objective that a design must meet. */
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

/** A named set of faults. The reader predicts its effect before running it. */
export const incidentSchema = z.strictObject({
  title,
  about: sentence,
  faults: z.array(faultSchema).min(1),
});
export type Incident = z.infer<typeof incidentSchema>;

/** The input of `simulate`. `parts` holds the components by ID. Calls start at clients and form no cycle. */
export const designSchema = z.strictObject({
  objective: objectiveSchema.prefault({}),
  parts: z.record(componentId, componentSchema),
  faults: z.array(faultSchema).default([]).describe('what happens in every run'),
  incidents: z.array(incidentSchema).default([]).describe('what the reader may let happen'),
});
export type Design = z.infer<typeof designSchema>;

/**
 * A patch to a design. An existing component receives the named settings, where `null` restores the default. A
 * new one needs its `kind`, and `null` removes one. Every other field replaces the old value.
 */
export const changeSchema = z.strictObject({
  parts: z.record(componentId, z.record(z.string(), z.unknown()).nullable()).default({}),
  objective: z.record(z.string(), z.unknown()).optional(),
  faults: z.array(z.unknown()).optional(),
  incidents: z.array(z.unknown()).optional(),
});
export type Change = z.infer<typeof changeSchema>;

/** One step in a design's growth: the change, and in `gives` the next bottleneck with its approximate load. */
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
      part: componentId.describe('the part that gives way first'),
      load: z.number().min(0.01).max(1e7).describe('at about which load, in times; tests allow 8 %'),
    })
    .optional()
    .describe('measured; without it, nothing gives way'),
});
export type Step = z.infer<typeof stepSchema>;

/** A file of `content/designs/`: a system that grows step by step from an empty design. */
export const designFileSchema = z.strictObject({
  $schema: z.string().optional(),
  title,
  about: sentence.describe('what it does, and what its difficulty is'),
  steps: z.array(stepSchema).min(1),
});
export type DesignFile = z.infer<typeof designFileSchema>;
