import { z } from './zod.ts';

/** A change to the solution that no hidden test noticed, and why that is so. */
const survivorSchema = z.strictObject({
  file: z.string(),
  line: z.number().int().min(1),
  code: z.string().describe('the line that was changed'),
  change: z.string().describe('what became what'),
  reason: z
    .string()
    .describe(
      '`Equivalent: …` if no test could notice it, `Accepted: …` if none needs to; empty until you say',
    ),
});
export type Survivor = z.infer<typeof survivorSchema>;

/** The whole of `mutation.json`: how strong the hidden suites are. `npm run kata -- mutate` writes it. */
export const mutationSchema = z.strictObject({
  fingerprint: z.string().describe('of the solution and suites that were measured'),
  mutants: z.number().int().min(1),
  killed: z.number().int().min(0),
  survivors: z.array(survivorSchema),
});
export type Mutation = z.infer<typeof mutationSchema>;

/** The share of mutants that the suites must kill, in percent. */
export const leastScore = 90;

/** The share of mutants that the suites killed, in whole percent, rounded down. */
export const mutationScore = ({ killed, mutants }: Mutation): number => Math.floor((killed / mutants) * 100);
