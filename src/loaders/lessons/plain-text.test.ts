import { expect, it } from 'vitest';
import { plainSections } from './plain-text.ts';

it('extracts the prose of each section, without code, quizzes, figures or markup', () => {
  const mdx = `---
topic: A
---
import { Ring } from './ring.tsx';

A [cache](/x) of *5* \`keys\`, as <Term id="b">some
say</Term>.

<Ring steps={[{ do: 'a > b', to: [{ x: 1 }] }]} client:visible />

## What it _costs_

\`\`\`ts
const secret = 1;
\`\`\`

- One.
- snake_case stays.

<Quiz>
<Question ask="Hidden?" />
</Quiz>
`;
  expect(plainSections(mdx)).toEqual([
    { text: 'A cache of 5 keys, as some say.' },
    { heading: 'What it costs', text: 'One. snake_case stays.' },
  ]);
});
