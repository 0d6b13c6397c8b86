import { expect, test } from 'vitest';
import { toBrief } from './brief.ts';

test.each([
  [
    '---\ntitle: A\n---\n# Title\n\n## Task\n\nRetry <3 times, with {a} or `{b}`.',
    '### Task\n\nRetry \\<3 times, with \\{a} or `{b}`.',
  ],
  ['Call it:\n\n    add({ a })\n\nThat is all.', 'Call it:\n\n```\nadd({ a })\n```\n\nThat is all.'],
  [
    'An escaped \\` is <not> \\` code, but `{\na}` is.',
    'An escaped \\` is \\<not> \\` code, but `{\na}` is.',
  ],
  ['See <https://example.org>.', 'See [https://example.org](https://example.org).'],
])('converts %j without a loss', (markdown, text) => {
  expect(toBrief(markdown)).toEqual({ text, notes: [] });
});

test.each([
  ['Edit [`add.js`](./add.js). ![A sum](sum.png)', 'Edit `add.js`. A sum', '`sum.png`, `./add.js`'],
  ['See [add(a[, b])](#add).', 'See add(a[, b]).', '`#add`'],
  ['<Video url="a" />\n\nAdd.', 'Add.', '`<Video>`'],
  [
    'Add.\n\n## Solutions\n\n### First\n\n`a + b`\n\n## Tests\n\nRun.',
    'Add.\n\n### Tests\n\nRun.',
    'show a solution',
  ],
  ['Add.\n<details>\n<summary>Show the answer</summary>\n\n`a + b`\n</details>', 'Add.', 'show a solution'],
])('reports what it leaves out of %j', (markdown, text, note) => {
  expect(toBrief(markdown)).toEqual({ text, notes: [expect.stringContaining(note)] });
});
