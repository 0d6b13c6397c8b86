import { z } from '../zod.ts';

const identifier = z.string().regex(/^[A-Za-z_]\w*$/, 'must be an identifier');

/** How a kata's suites reach a solution in Python. A kata with a `program` needs none of this. */
export const pythonInterfaceSchema = z.strictObject({
  replaces: z
    .array(z.string().regex(/^[\w-]+\.ts$/, 'must be a `.ts` file name'))
    .min(1)
    .describe('the starter files that Python replaces: `my_queue.py` stands in for `my-queue.ts`'),
  types: z
    .string()
    .regex(/^\w+\.py$/, 'must be a `.py` file name')
    .optional()
    .describe('the file whose dataclasses and protocols describe the objects that the suites pass'),
  json: z
    .boolean()
    .optional()
    .describe('whether the suites’ objects are JSON data: ordinary dicts, in which `None` is `null`'),
  names: z
    .record(identifier, identifier)
    .optional()
    .describe(
      'Python’s names where they are not the snake_case of TypeScript’s, as in `"size": "__len__"`; `__len__` and `__contains__` give `len(x)` and `in`',
    ),
  results: z
    .record(identifier, z.enum(['Map', 'null']))
    .optional()
    .describe('by TypeScript’s name, the members whose dict is a `Map`, or whose `None` is `null`'),
  phrases: z
    .record(z.string().min(1), z.string())
    .optional()
    .describe(
      'replacements for words in the suites’ titles and failures that are true only of JavaScript, as in `"forward rejects": "forward raises"`',
    ),
});
export type PythonInterface = z.infer<typeof pythonInterfaceSchema>;
