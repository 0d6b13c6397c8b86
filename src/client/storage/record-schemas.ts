import { z } from '../../domain/zod.ts';
import { workspaceSchema } from '../../domain/export.ts';
import { reportSchema } from '../../domain/report.ts';
import { snapshotReasons, type SnapshotReason } from './records.ts';

/** A report, and of which text it speaks: `text` is the fingerprint of the files that were graded. */
export const verdictSchema = z.object({
  report: reportSchema,
  at: z.number(),
  text: z.string(),
  kataVersion: z.number(),
});

/**
 * What became of a kata: the last verdict of each kind, the stages ever passed and when that was first, in ms since
 * 1970, the hints revealed in each stage.
 */
export const resultsSchema = z.object({
  slug: z.string().min(1),
  run: verdictSchema.optional(),
  submit: verdictSchema.optional(),
  passed: z.array(z.string()),
  passedAt: z.record(z.string(), z.number()).optional(),
  hints: z.record(z.string(), z.number().int()),
});

/** A copy of a workspace at one moment; `id` is given by the store. */
export const snapshotSchema = z.object({
  id: z.number().optional(),
  slug: z.string().min(1),
  files: z.record(z.string(), z.string()),
  kataVersion: z.number().int(),
  at: z.number(),
  reason: z.enum(Object.keys(snapshotReasons) as SnapshotReason[]),
  /** The stages that it passed, if it was submitted and judged. */
  passed: z.array(z.string()).optional(),
});

/** All work on katas that is stored. */
export const workRecordsSchema = z.object({
  workspaces: z.array(workspaceSchema),
  results: z.array(resultsSchema),
  snapshots: z.array(snapshotSchema),
});

/** What an export holds; the first ones had no notes of the reader. */
export const exportSchema = workRecordsSchema.extend({ notes: z.record(z.string(), z.string()).default({}) });
