import { basename, join } from 'node:path';
import { transform } from 'esbuild';
import type { BuildFailure } from 'esbuild';
import type { z } from 'zod';
import { describeIssue } from '../../domain/describe-issue.ts';
import { readAuthorFile } from './read-source.ts';
import { heed } from '../problems.ts';
import { readYaml, type ReadData } from './yaml.ts';

type Parse = (text: string) => ReadData | Promise<ReadData>;

/**
 * Reads the JSON file `path` below `dir` by its schema. What is wrong with it goes to `problems`; then there
 * is no value. `rules` is the file that says what it has to hold.
 */
export const readJsonFile = <T>(
  dir: string,
  path: string,
  schema: z.ZodType<T>,
  problems: string[],
  rules = `katas/${basename(path).replace('.json', '.schema.json')}`,
): Promise<T | undefined> => readDataFile(dir, path, schema, problems, rules, parseJson);

/** The same for a YAML file. */
export const readYamlFile = <T>(
  dir: string,
  path: string,
  schema: z.ZodType<T>,
  problems: string[],
  rules = `katas/${basename(path).replace('.yaml', '.schema.json')}`,
): Promise<T | undefined> => readDataFile(dir, path, schema, problems, rules, readYaml);

async function readDataFile<T>(
  dir: string,
  path: string,
  schema: z.ZodType<T>,
  problems: string[],
  rules: string,
  parse: Parse,
): Promise<T | undefined> {
  const file = `\`${path}\``;
  const found = await heed(problems, async () => ({ text: await readAuthorFile(join(dir, path)) }));
  if (!found) return undefined;
  if (found.text === undefined) {
    problems.push(`${file} is missing: write it as \`${rules}\` says.`);
    return undefined;
  }
  const { raw, faults } = await parse(found.text);
  if (faults.length > 0) {
    problems.push(...faults.map((fault) => `${file}, ${fault}.`));
    return undefined;
  }
  const parsed = schema.safeParse(raw);
  if (parsed.success) return parsed.data;
  problems.push(...parsed.error.issues.map((issue) => `${file}: ${describeIssue(issue, raw)}.`));
  return undefined;
}

/** esbuild tells the line of every fault, where `JSON.parse` does not, and sees a key that is given twice. */
async function parseJson(text: string): Promise<ReadData> {
  const describe = ({ text: reason, location }: BuildFailure['errors'][number]): string =>
    `line ${String(location?.line ?? 1)}: ${/[“”„]/.test(reason) ? 'type straight quotes, `"`, not “curly” ones' : reason.replace(/"([^"]+)"/g, '`$1`')}`;
  try {
    const { warnings } = await transform(text, { loader: 'json', logLevel: 'silent' });
    return { raw: JSON.parse(text), faults: warnings.map(describe) };
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    return { faults: errors?.map(describe) ?? [(error as Error).message] };
  }
}
