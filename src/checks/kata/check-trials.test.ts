import { expect, it } from 'vitest';
import { checkRuleMatrix } from './check-trials.ts';

const titles = ['keeps what is young', 'keeps what is young, after it expired'];
const rule = 'The youngest entry stays';

it('accepts a rule that has a test, or a reason for having none, for every feature', () => {
  const rules = {
    features: ['expiry', 'clear'],
    rules: [
      {
        rule,
        test: 'keeps what is young',
        with: { expiry: 'keeps what is young, after it expired', clear: { never: 'nothing is left' } },
      },
    ],
  };
  expect(checkRuleMatrix(rules, titles)).toEqual([]);
});

it('reports empty cells, unknown features and unknown tests', () => {
  const rules = {
    features: ['expiry', 'clear'],
    rules: [{ rule, test: 'keeps what is yuong', with: { expiry: 'keeps what is young', size: 'any' } }],
  };
  expect(checkRuleMatrix(rules, titles)).toEqual([
    `\`${rule}\`: there is no test \`keeps what is yuong\`: did you mean \`keeps what is young\` or \`keeps what is young, after it expired\`?`,
    `\`${rule}\`: \`size\` is not in \`features\``,
    `\`${rule}\`: no test with \`clear\`: name one, or explain why they never interact`,
  ]);
});
