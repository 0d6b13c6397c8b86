import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import { findErrorLine } from './error-line.ts';

function lineOfError(source: string): number | undefined {
  try {
    compileFunction(source);
    return undefined;
  } catch (error) {
    return findErrorLine(source, (error as Error).message, compileFunction);
  }
}

it.each([
  ['break;\nlet a;\nlet b;', 1],
  ['function f() {\nlet a;\nlet b;\nlet a;\nlet c;\n}', 4],
  ['class A {\n#sizes;\nget() {\nreturn this.#size;\n}\n}', 4],
])('finds the error of %j in line %d', (source, line) => {
  expect(lineOfError(source)).toBe(line);
});
