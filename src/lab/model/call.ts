import { z } from '../../shared/domain/zod.ts';

export const componentId = z
  .string()
  .max(24)
  .regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'must be lower-case words joined by hyphens');

const tries = z.int().min(1).max(20);

/** A call from one component to another, with its fan-out, timeout and retry policy. */
export const callSchema = z.strictObject({
  to: componentId.describe('the ID of the component to call'),
  when: z
    .enum(['always', 'read', 'write', 'miss', 'fallback'])
    .default('always')
    .describe(
      '`miss`: only if the previous call, a cache lookup, missed or failed; `fallback`: only if the previous call failed',
    ),
  only: z.array(componentId).min(1).max(24).optional().describe('the named operations that make this call'),
  as: z
    .enum(['read', 'write'])
    .optional()
    .describe('the operation to send; by default, that of the incoming request'),
  times: z
    .number()
    .min(0)
    .max(100_000)
    .default(1)
    .describe('the fan-out: calls per request; 0.01 is one call per hundred requests'),
  together: z.boolean().default(false).describe('makes the calls in parallel instead of in sequence'),
  parallel: z.boolean().default(false).describe('starts together with the previous call instead of after it'),
  size: z.number().min(0).max(1e6).default(1).describe('multiplies the callee’s service time'),
  pool: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('the size of each instance’s connection pool; further calls wait'),
  backoffMs: z
    .number()
    .min(0)
    .max(600_000)
    .default(100)
    .describe('the longest delay before the first retry; it doubles with each retry'),
  budget: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe('the retry budget: the maximum mean number of retries per call'),
  cancels: z
    .boolean()
    .default(false)
    .describe('after a timeout, the callee drops the work that it has not started'),
  optional: z.boolean().default(false).describe('if the call fails, the response is degraded instead'),
  hedgeMs: z
    .number()
    .min(0)
    .max(600_000)
    .optional()
    .describe('sends a second request after this long, and uses the first response'),
  hedgeBudget: z.number().min(0).max(1).optional().describe('the maximum share of calls that are hedged'),
  coalesce: z
    .boolean()
    .default(false)
    .describe('concurrent reads of one key from one instance share a single call'),
  idempotent: z
    .boolean()
    .default(false)
    .describe(
      'sends an idempotency key, so that retries of this call and of those below it take effect once',
    ),
  separate: z
    .boolean()
    .default(false)
    .describe(
      'this call and those below it write a record of their own, which duplicates no other call’s write',
    ),
  consistency: z
    .enum(['eventual', 'read-your-writes', 'strong'])
    .default('eventual')
    .describe(
      'for this read and those below it. `strong` uses only the primary; `read-your-writes` does so if a cache or replica lacks the user’s own write',
    ),
  metadataOnly: z
    .boolean()
    .default(false)
    .describe('this call and those below it carry a reference instead of the operation’s payload'),
  timeoutMs: z.number().min(1).max(600_000).default(1_000).describe('the caller’s timeout'),
  tries: tries.default(1).describe('includes the first one, so 1 means no retries'),
});

/** Clients default to three attempts, like the SDKs of the large cloud providers. */
export const clientCallSchema = callSchema.extend({
  tries: tries.default(3).describe('includes the first one, so 1 means no retries'),
});
export type Call = z.infer<typeof callSchema>;
