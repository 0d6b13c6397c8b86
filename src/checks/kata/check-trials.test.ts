import { expect, it } from 'vitest';
import { checkRuleMatrix } from './check-trials.ts';

const titles = ['keeps what is young', 'keeps what is young, after it expired'];
const rule = 'The youngest entry stays';

it('wants every rule tested with every feature, or the reason why they never meet', () => {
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

it('names empty crossings, features without a column, and tests that are not there', () => {
  const rules = {
    features: ['expiry', 'clear'],
    rules: [{ rule, test: 'keeps what is yuong', with: { expiry: 'keeps what is young', size: 'any' } }],
  };
  expect(checkRuleMatrix(rules, titles)).toEqual([
    `\`${rule}\`: there is no test \`keeps what is yuong\`: did you mean \`keeps what is young\` or \`keeps what is young, after it expired\`?`,
    `\`${rule}\`: \`size\` is none of the \`features\``,
    `\`${rule}\`: no test with \`clear\`: name it, or say why they never meet`,
  ]);
});
