import { expect, it, vi } from 'vitest';
import { compileModule } from '../compile/compile.ts';
import { environmentOf } from './modules-fixture.ts';
import { compileConfined, evaluateModule, type ModuleEnvironment } from './modules.ts';

const runSuite = (source: string, environment: ModuleEnvironment): object => ({
  ...evaluateModule(environment, 'suite.ts', compileModule(source, 'suite.ts')),
});

it('loads a file once for each suite', () => {
  const environment = environmentOf({
    'counter.ts': 'let count = 0; export const next = () => ++count;',
    'user.ts': "import { next } from './counter'; next();",
  });
  const suite = "import './user'; import { next } from './counter'; export const count = next();";
  expect(runSuite(suite, environment)).toEqual({ count: 2 });
  expect(runSuite(suite, environment)).toEqual({ count: 2 });
});

it('loads a file again after the suite has forgotten its modules', () => {
  const environment = environmentOf({ 'counter.ts': 'let count = 0; export const next = () => ++count;' });
  const bundle = `const next = () => require('./counter').next();
    exports.counts = [next(), next()];
    __loader.forgetModules();
    exports.counts.push(next());`;
  expect(evaluateModule(environment, 'suite.ts', bundle)).toHaveProperty('counts', [1, 2, 1]);
});

it.each([
  ['vitest', 'Only tests can import `vitest`'],
  ['lodash', 'not available here: import a workspace file'],
  ['node:fs/promises', 'import data from a JSON file'],
  ['url', 'use the globals `URL`'],
  ['node:zlib', 'use only `assert`'],
  ['./typo', 'Available files: `code.ts`'],
])('says why the learner’s code cannot import %s', (name, cause) => {
  expect(() => runSuite("import './code';", environmentOf({ 'code.ts': `import '${name}';` }))).toThrow(
    cause,
  );
});

it.each([
  ['', 'nothing'],
  ['exports.put = 1;', 'only `put`'],
  ['export const put = 1;', 'only `put`'],
])('names a missing export of the file %j', (source, found) => {
  const environment = environmentOf({ 'code.ts': source });
  expect(() => runSuite("import { get } from './code'; get();", environment)).toThrow(
    `must export \`get\`, but it exports ${found}`,
  );
});

it('reports the names that a suite misses in a namespace, but not those that the learner looks for', () => {
  const files = {
    'code.ts': "import * as other from './other'; export const found = other.optional;",
    'other.ts': '',
  };
  const onMissingExport = vi.fn();
  runSuite("import * as code from './code'; code.found; code.then; code.needed;", {
    ...environmentOf(files),
    onMissingExport,
  });
  expect(onMissingExport.mock.calls).toMatchObject([[{ message: expect.stringContaining('`needed`') }]]);
});

it('names an export that a bundled suite misses in a CommonJS file', () => {
  const environment = environmentOf({ 'code.ts': 'exports.put = 1;' });
  const bundle = 'var import_code=require("./code");import_code.get()';
  expect(() => evaluateModule(environment, 'suite.ts', bundle)).toThrow('must export `get`');
});

it('gives a bundled suite the default export and the namespace of a file', () => {
  const bundle = `var import_code=__toESM(require("./code"),1),all=__toESM(require("./code"));
    exports.found=[import_code.default,all.missing]`;
  expect(
    evaluateModule(environmentOf({ 'code.ts': 'export default 7;' }), 'suite.ts', bundle),
  ).toHaveProperty('found', [7, undefined]);
});

it('evaluates a confined file afresh, with only the given globals', () => {
  const environment = environmentOf({ 'code.ts': 'export const found = [answer, typeof setTimeout];' });
  const evaluate = compileConfined(environment, 'code.ts');
  expect(evaluate({ answer: 1 })).toHaveProperty('found', [1, 'undefined']);
  expect(evaluate({ answer: 2 })).toHaveProperty('found', [2, 'undefined']);
});
