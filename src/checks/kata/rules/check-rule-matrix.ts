import type { Rules } from '../../../domain/rules.ts';
import { nearest } from '../../../loaders/nearest.ts';

/** What is wrong with the matrix of a kata's rules: empty crossings, and tests that are not among `titles`. */
export function judgeRules({ features, rules }: Rules, titles: readonly string[]): string[] {
  const known = new Set(titles);
  const unknown = (test: string): string[] =>
    known.has(test)
      ? []
      : [`there is no test \`${test}\`: did you mean ${nearest(test, titles, 2).map(quoted).join(' or ')}?`];
  return rules.flatMap(({ rule, test, with: crossings }) => {
    const strays = Object.keys(crossings).filter((feature) => !features.includes(feature));
    const found = [
      ...unknown(test),
      ...strays.map((feature) => `\`${feature}\` is none of the \`features\``),
      ...features.flatMap((feature) => {
        const crossing = crossings[feature];
        if (crossing === undefined)
          return [`no test with \`${feature}\`: name it, or say why they never meet`];
        return typeof crossing === 'string' ? unknown(crossing) : [];
      }),
    ];
    return found.map((problem) => `\`${rule}\`: ${problem}`);
  });
}

const quoted = (text: string): string => `\`${text}\``;
