import { stripVTControlCharacters } from 'node:util';
import { sum } from '../src/domain/sum.ts';

export interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

const summaries = [
  /^ *Tests {2}.*$/gm, // Vitest
  /^ {2}\d+ (?:passed|failed|skipped)(?: \(.*\))?$/gm, // Playwright
  /^\d+ passed, \d+ failed$/gm, // `kata check` and `challenge check`
];

/** Reads the totals from a part's output. A part without totals counts as one test, and a failed part never as 0 failures. */
export function countResults(log: string, isOk: boolean): Counts {
  const plain = stripVTControlCharacters(log);
  const summary = summaries.map((pattern) => plain.match(pattern)).find(Boolean);
  if (!summary) return { passed: Number(isOk), failed: Number(!isOk), skipped: 0 };
  const count = (outcome: string): number =>
    sum([...summary.join('\n').matchAll(new RegExp(`(\\d+) ${outcome}`, 'g'))].map(([, n]) => Number(n)));
  const failed = isOk ? 0 : Math.max(1, count('failed'));
  return { passed: count('passed'), failed, skipped: count('skipped') };
}

const maxLines = 200;

/** The end of a failed part's output, indented, without what passed. */
export function failureExcerpt(log: string): string {
  const paragraphs = stripVTControlCharacters(log).split(/\n(?:[ \t]*\n)+/);
  const lines = paragraphs.flatMap((paragraph) => {
    const kept = paragraph.split('\n').filter((line) => !/^\s*(?:✓|ok \d)/.test(line));
    // All that is left of a kata without failures is its name.
    const isOnlyHeading = kept.length <= 1 && paragraph.includes('✓');
    const isCatchTable = /Impostors caught by each test|tests catch no impostor/.test(paragraph);
    return isOnlyHeading || isCatchTable ? [] : [...kept, ''];
  });
  return lines
    .slice(-maxLines)
    .join('\n')
    .trimEnd()
    .replaceAll(/^(?=.)/gm, '    ');
}
