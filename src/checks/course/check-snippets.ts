import { printedBy } from '../../loaders/lessons/run-snippet.ts';
import { snippetsOf } from '../../loaders/lessons/runnable.ts';
import type { CheckCache } from '../cache.ts';
import type { CourseText } from './texts.ts';

/** Runs the programs of a text, and says which print something else than what is recorded. */
export async function checkSnippets({ mdx, file }: CourseText, { memoize }: CheckCache): Promise<string[]> {
  const problems: string[] = [];
  if (!mdx.includes('<Runnable')) return problems;
  for (const { program, output, line } of snippetsOf(mdx, file)) {
    const printed = await memoize(program, () => outputOrError(program));
    if (printed === output) continue;
    const [expected, actual] = firstDifference(output, printed);
    problems.push(
      `\`${file}:${String(line)}\`: the program prints \`${actual}\`, and \`${expected}\` is recorded`,
    );
  }
  return problems;
}

function outputOrError(program: string): string {
  try {
    return printedBy(program);
  } catch (error) {
    return String(error);
  }
}

function firstDifference(one: string, other: string): [string, string] {
  const [lines, others] = [one.split('\n'), other.split('\n')];
  const at = lines.findIndex((line, index) => line !== others[index]);
  return [lines[at] ?? '', others[at < 0 ? lines.length : at] ?? ''];
}
