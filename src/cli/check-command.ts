import { join } from 'node:path';
import { writeNodeEngine } from '../loaders/bundles/engine-bundle.ts';
import { chooseKatas } from '../loaders/katas/choose-katas.ts';
import { checkKata } from '../checks/kata/check-kata.ts';
import type { KataResult } from '../checks/kata/check-kata.ts';
import { formatCheck, formatCatchTable, tally, toJsonReport } from '../checks/kata/format.ts';
import type { CommandOptions } from './commands.ts';

/**
 * `kata check`: checks the katas in `slugs`, or all of them. Prints each result as it arrives or, with
 * `json`, one document at the end. Resolves to whether all checks pass.
 */
export async function checkCommand(
  katas: string,
  slugs: readonly string[],
  { json = false, quick = false }: CommandOptions,
): Promise<boolean> {
  const wanted = await chooseKatas(katas, slugs);
  const engine = await writeNodeEngine();
  const log = (text: string): void => {
    if (!json) console.log(text);
  };
  const results: KataResult[] = [];
  for (const slug of wanted) {
    log(`\n${slug}`);
    const result = await checkKata(join(katas, slug), engine, (check) => log(formatCheck(check)), quick);
    log(formatCatchTable(result.tests));
    results.push(result);
  }
  const { passed, failed } = tally(results);
  if (json) console.log(JSON.stringify(toJsonReport(results), null, 2));
  else log(`\n${String(passed)} passed, ${String(failed)} failed`);
  return failed === 0;
}
