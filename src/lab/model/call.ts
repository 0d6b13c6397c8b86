import { z } from '../../domain/zod.ts';

export const componentId = z
  .string()
  .max(24)
  .regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'must be lower-case words joined by hyphens');

const fields = {
  to: componentId.describe('the part that is called'),
  when: z
    .enum(['always', 'read', 'write', 'miss'])
    .default('always')
    .describe('`miss`: only if the call before it, to a cache, found nothing or failed'),
  as: z
    .enum(['read', 'write'])
    .optional()
    .describe('what is asked for; without it, what the caller was asked for'),
  times: z
    .number()
    .min(0)
    .max(100_000)
    .default(1)
    .describe('how many such calls; 0.01: one call for a hundred requests'),
  together: z.boolean().default(false).describe('several calls at the same time, not one after another'),
  size: z.number().min(0).max(1e6).default(1).describe('work of one call, in times of the usual'),
  pool: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('calls in progress that an instance allows itself; others wait'),
  backoffMs: z
    .number()
    .min(0)
    .max(600_000)
    .default(100)
    .describe('longest pause before the second try; it doubles'),
  budget: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe('retries for each call that was made, on average, at most'),
  cancels: z
    .boolean()
    .default(false)
    .describe('whoever is called learns that nobody waits any more, and drops what has not begun'),
};

const timeoutMs = z.number().min(1).max(600_000).default(1_000).describe('the caller waits so long');
const tries = z.int().min(1).max(20);

/** A call from one component to another, with its fan-out, timeout and retry policy. */
export const callSchema = z.strictObject({
  ...fields,
  timeoutMs,
  tries: tries.default(1).describe('1: no retries'),
});

/** Clients default to three attempts, like the SDKs of the large cloud providers. */
export const clientCallSchema = callSchema.extend({ tries: tries.default(3).describe('1: no retries') });
export type Call = z.infer<typeof callSchema>;
