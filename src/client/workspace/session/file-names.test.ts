import { expect, it } from 'vitest';
import { refusal, renamed, wholeName } from './file-names.ts';

it.each([
  ['cache', undefined],
  [' cache.test ', undefined],
  ['', 'needs a name'],
  ['lib/cache', 'without folders'],
  ['cache.js', 'end in .ts'],
  ['my cache', 'letters from a to z'],
  ['types.d.ts', 'letters from a to z'],
  ['LRU-Cache', 'already a file lru-cache.ts'],
])('takes or refuses the name “%s”', (typed, reason) => {
  const said = refusal(wholeName(typed), ['lru-cache.ts']);
  if (reason) expect(said).toContain(reason);
  else expect(said).toBeUndefined();
});

it('renames a file also where it is imported, and nowhere else', () => {
  const files = {
    'list.ts': 'export const list = 1;',
    'a.ts': `import { list } from './list';\nexport { list } from "./list.ts";\nimport './lists';\nconst name = './list-a';`,
  };
  expect(renamed(files, 'list.ts', 'ring.ts')).toEqual({
    'ring.ts': 'export const list = 1;',
    'a.ts': `import { list } from './ring';\nexport { list } from "./ring.ts";\nimport './lists';\nconst name = './list-a';`,
  });
});
