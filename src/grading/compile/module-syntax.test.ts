import { expect, test } from 'vitest';
import { compileModule } from './compile.ts';
import { evaluateModule } from '../engine/modules.ts';
import type { ModuleEnvironment } from '../engine/modules.ts';

function exportsOf(source: string): Record<string, unknown> {
  const compile: ModuleEnvironment['compile'] = (code, _, params) =>
    // oxlint-disable-next-line typescript/no-implied-eval -- the test runs the compiled module
    new Function(...params, code) as () => unknown;
  const environment = { modules: {}, forSuite: {}, forCode: {}, compile };
  const namespace = evaluateModule(environment, 'code.ts', compileModule(source, 'code.ts'));
  return namespace as Record<string, unknown>;
}

const fn = expect.any(Function) as unknown;

test.each([
  ['export const a = 4, b: number = a + 1;', { a: 4, b: 5 }],
  ['export const a = 4 /* ms */,\r\n  b = 3 // the end', { a: 4, b: 3 }],
  ['export let a: number | undefined;', { a: undefined }],
  ['export var a, b = 2; b++', { a: undefined, b: 3 }],
  ['export const { a, x: [b] } = { a: 1, x: [2] } as const, c = 3;', { a: 1, b: 2, c: 3 }],
  [
    'export const a = <T, U>(x: T, y: U) => x, b = async <T,>(x: T) => x, c = async x => x, d = 1',
    { a: fn, b: fn, c: fn, d: 1 },
  ],
  [
    'export const a = function x(y) { const z = y }, b = class X {}, c = { let: 1 }.let, d = 2',
    { a: fn, b: fn, c: 1, d: 2 },
  ],
  ['export const a = 1, b = 2\nfunction* f() {}\nclass C {}\nenum E {}\nconst c = 3, d = 4', { a: 1, b: 2 }],
  [
    'export const a = `x\n(${1}let`, b = "export const c"; export const enum E { x = "x" }',
    { a: 'x\n(1let', b: 'export const c', E: { x: 'x' } },
  ],
])('exports all variables, and no others, of %j', (source, expected) => {
  expect({ ...exportsOf(source) }).toStrictEqual(expected);
});

test('an exported variable is a live binding', () => {
  const found = exportsOf('export let a = 0, b = 0; export const count = () => { a++; b += 2; };');
  (found.count as () => void)();
  expect({ ...found }).toMatchObject({ a: 1, b: 2 });
});

test.each(['<T,>', '<\n  T extends number | (() => void),\n>'])(
  'the parameter of `async %j(a) =>` is not the export of that name',
  async (types) => {
    const { b } = exportsOf(`export const a = 1; export const b = (async ${types}(a: T) => a)(2);`);
    expect(await b).toBe(2);
  },
);

test('preserves line numbers', () => {
  const source = [
    "import {\n  a,\n} from './a';",
    "export *\n  from './b'; // b",
    "first(a);\nimport { c }\n  from './c';",
    'export\ndefault\nfunction\n() {}',
    'export {\n  c,\n};\nlast();',
  ].join('\n');
  const lines = compileModule(source, 'code.ts').split('\n');
  const lineOf = (text: string): number => lines.findIndex((line) => line.includes(text)) + 1;
  expect(["'./a'", "'./b'", 'first(', 'last('].map(lineOf)).toEqual([1, 4, 6, 16]);
});
