import { expect, it } from 'vitest';
import { applyEdits } from './impostor-edits.ts';

const solution = `class Queue {
  add(value) {
    if (this.full) {
      return false;
    }
    this.items.push(value);
    return true;
  }
}
`;

it('puts something in place of a part of a line', () => {
  expect(applyEdits(solution, [{ find: 'push', put: 'unshift' }])).toEqual({
    text: solution.replace('push', 'unshift'),
  });
});

it('finds whole lines however far they are indented, and indents what takes their place', () => {
  const edit = {
    find: 'if (this.full) {\n  return false;\n}\n',
    put: 'if (this.full) {\n  this.items.shift();\n}\n',
  };
  expect(applyEdits(solution, [edit])).toEqual({
    text: solution.replace('return false', 'this.items.shift()'),
  });
});

it('takes lines away, with their indentation and break, when nothing is put', () => {
  expect(applyEdits(solution, [{ find: 'this.items.push(value);', put: '' }])).toEqual({
    text: solution.replace('    this.items.push(value);\n', ''),
  });
});

it('makes all edits on the text as it was, in any order', () => {
  const edits = [
    { find: 'return true;', put: 'return false;' },
    { find: 'return false;', put: 'return true;' },
  ];
  const text = solution.replace('false', '?').replace('true', 'false').replace('?', 'true');
  expect(applyEdits(solution, edits)).toEqual({ text });
});

it.each([
  ['that is not there', [{ find: 'pop', put: '' }], '`find` of edit 1 is not there'],
  ['that is there twice', [{ find: 'return', put: '' }], '`find` of edit 1 is there 2 times'],
  [
    'that takes what another has taken',
    [
      { find: 'items.push', put: 'items' },
      { find: 'this.items.push(value);', put: '' },
    ],
    'two edits take the same lines',
  ],
])('refuses an edit %s', (_, edits, problem) => {
  expect(applyEdits(solution, edits)).toEqual({ problem: expect.stringContaining(problem) });
});
