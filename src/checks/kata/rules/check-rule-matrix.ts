import type { Rules } from '../../../domain/rules.ts';
import { nearest } from '../../../loaders/nearest.ts';

/** What is wrong with the matrix of a kata's rules: empty crossings, and tests that are not among `titles`. */
export function checkRuleMatrix({ features, rules }: Rules, titles: readonly string[]): string[] {
  const known = new Set(titles);
  const checkTestExists = (test: string): string[] =>
    known.has(test)
      ? []
      : [`there is no test \`${test}\`: did you mean ${nearest(test, titles, 2).map(quoted).join(' or ')}?`];
  return rules.flatMap(({ rule, test, with: cells }) => {
    const unknownFeatures = Object.keys(cells).filter((feature) => !features.includes(feature));
    const problems = [
      ...checkTestExists(test),
      ...unknownFeatures.map((feature) => `\`${feature}\` is none of the \`features\``),
      ...features.flatMap((feature) => {
        const cell = cells[feature];
        if (cell === undefined) return [`no test with \`${feature}\`: name it, or say why they never meet`];
        return typeof cell === 'string' ? checkTestExists(cell) : [];
      }),
    ];
    return problems.map((problem) => `\`${rule}\`: ${problem}`);
  });
}

const quoted = (text: string): string => `\`${text}\``;
