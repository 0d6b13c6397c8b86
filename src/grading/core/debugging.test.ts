import { expect, it } from 'vitest';
import { hasDebuggerStatement, withoutDebuggerStatements } from './debugging.ts';

it.each([
  ['if (a) debugger; else b();', 'if (a)         ; else b();'],
  ['if (a) debugger\nb()', 'if (a) ;       \nb()'],
  ['a\ndebugger\n[b] = c', 'a\n;       \n[b] = c'],
])('removes the statement from %j, and changes nothing else', (code, without) => {
  expect(withoutDebuggerStatements(code)).toBe(without);
  expect(hasDebuggerStatement({ 'a.ts': code })).toBe(true);
  expect(hasDebuggerStatement({ 'notes.md': code })).toBe(false);
});

it.each([
  '// debugger;',
  "a('debugger', `debugger`, /debugger/);",
  'a.debugger; a?.debugger;',
  'const { debugger: a } = { debugger: 1, get debugger() {} };',
  'class A { debugger; #debugger; static debugger() { this.#debugger; } }',
  'interface A { debugger: 1 } enum B { debugger }',
  'let a; export { a as debugger };',
])('finds no statement in %j', (code) => {
  expect(hasDebuggerStatement({ 'a.ts': code })).toBe(false);
});
