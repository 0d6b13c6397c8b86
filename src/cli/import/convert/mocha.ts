/** The edits that turn Mocha and Chai into Vitest, which contains Chai. */
import ts from 'typescript';
import {
  chainOf,
  declarationsOf,
  descendants,
  functionOf,
  globalReferences,
  insert,
  isCallback,
  outermost,
  replace,
  wrap,
  type TextEdit,
} from '../../../shared/loaders/files/syntax.ts';
import { bindImports, findImports } from './imports.ts';
import { groupsAround, isGroup, isHook, isTest, isTestOrGroup } from './test-sites.ts';

const renamedFunctions = new Map([
  ['context', 'describe'],
  ['xcontext', 'xdescribe'],
  ['specify', 'it'],
  ['xspecify', 'xit'],
  ['before', 'beforeAll'],
  ['after', 'afterAll'],
  ['suiteSetup', 'beforeAll'],
  ['suiteTeardown', 'afterAll'],
  ['setup', 'beforeEach'],
  ['teardown', 'afterEach'],
]);

const sharedFunctions = ['describe', 'it', 'xit', 'suite', 'test', 'beforeEach', 'afterEach'];

export function renameMochaFunctions(tree: ts.SourceFile): TextEdit[] {
  return globalReferences(tree).flatMap((name) => {
    const renamed = renamedFunctions.get(name.text);
    const isCalled = ts.isCallExpression(name.parent) && name.parent.expression === name;
    return renamed && (isCalled || /\.(?:only|skip)$/.test(name.parent.getText()))
      ? [replace(name, renamed)]
      : [];
  });
}

export function removeHookTitles(tree: ts.SourceFile): TextEdit[] {
  return descendants(tree)
    .filter(isHook)
    .flatMap(({ arguments: [title, body] }) =>
      title && body && (ts.isStringLiteralLike(title) || isCallback(body))
        ? [{ ...replace(title, ''), end: body.getStart() }]
        : [],
    );
}

export const importChaiFromVitest = (tree: ts.SourceFile): TextEdit[] =>
  bindImports(tree, /^chai(?:\/register-\w+(?:\.js)?)?$/, 'chai', ['expect', 'assert']);

/** A package's exports are fixed when it loads. `use` returns the object to which plugins add theirs, such as `chai.spy`. */
export function exposePluginExports(tree: ts.SourceFile): TextEdit[] {
  const imports = findImports(tree).filter(({ specifier }) => specifier === 'chai');
  const calls = imports.map(({ node }) => node.parent).filter(ts.isCallExpression);
  return calls
    .filter(({ parent }) => ts.isVariableDeclaration(parent))
    .map(({ end }) => insert(end, '.use(() => {})'));
}

export const removeMochaImport = (tree: ts.SourceFile): TextEdit[] =>
  bindImports(tree, /^mocha$/, 'mocha', [...renamedFunctions.keys(), ...sharedFunctions]);

/** `should` would extend `Object.prototype`, which is frozen. */
export function replaceShould(tree: ts.SourceFile): TextEdit[] {
  const edits = descendants(tree).flatMap((node) => {
    if (ts.isCallExpression(node) && /^(?:chai\.)?should$/i.test(node.expression.getText()))
      return [replace(node, shouldFunctions)];
    const isAssertion =
      ts.isPropertyAccessExpression(node) &&
      node.name.text === 'should' &&
      ts.isPropertyAccessExpression(node.parent);
    if (!isAssertion) return [];
    return [insert(node.getStart(), 'shouldOf('), { start: node.expression.end, end: node.end, text: ')' }];
  });
  return edits.length > 0 ? [...edits, insert(tree.end, shouldAdapter)] : [];
}

const shouldAdapter = `

/** Chai's \`value.should\`. Unlike \`expect\`, it rejects \`undefined\` and \`null\`, and unwraps a boxed value. */
function shouldOf(value: any) {
  if (value === undefined || value === null) throw new TypeError('Expected a value, but got ' + value + '.');
  if (!(Object(value) instanceof Object) || 'should' in Object(value)) return value.should;
  const isBoxed = [String, Number, Boolean].some((type) => value instanceof type);
  return expect(isBoxed ? value.valueOf() : value, '').to; // With a message, no failure quotes this line.
}
`;

/** What `chai.should()` returns, for the values that have no properties. */
const shouldFunctions =
  'Object.freeze({ exist: chai.assert.exists, equal: chai.assert.strictEqual, not: { exist: chai.assert.notExists, equal: chai.assert.notStrictEqual } })';

/** The function or class to which a node refers, if it is `this`. */
export function thisBinder(node: ts.Node): ts.Node | undefined {
  if (node.kind !== ts.SyntaxKind.ThisKeyword) return undefined;
  return ts.findAncestor(
    node,
    (each) => ts.isClassLike(each) || (ts.isFunctionLike(each) && !ts.isArrowFunction(each)),
  );
}

/** The test, group or hook whose Mocha context a node is, if it is such a `this`. */
export function ownerOfContext(node: ts.Node): ts.CallExpression | undefined {
  const call = thisBinder(node)?.parent;
  return call && (isTestOrGroup(call) || isHook(call)) ? call : undefined;
}

interface ContextCall {
  call: ts.CallExpression;
  method: string;
  owner: ts.CallExpression;
}

/** Recognises a call of `timeout` or `slow`, as in `this.timeout(ms)` and `it(…).timeout(ms)`. */
export function contextCall(call: ts.Node): ContextCall | undefined {
  if (!ts.isCallExpression(call) || !ts.isPropertyAccessExpression(call.expression)) return undefined;
  const { expression: subject, name } = call.expression;
  const owner = isTestOrGroup(subject) ? subject : ownerOfContext(subject);
  return owner && /^(?:timeout|slow)$/.test(name.text) ? { call, method: name.text, owner } : undefined;
}

/** The most that a kata allows, which stands for Mocha's 0: no limit. */
export const maxTimeoutMs = 60_000;

/** Moves each `timeout` to the last argument of its owner. Drops `slow`, which affects only Mocha's report. */
export function moveTimeouts(tree: ts.SourceFile): TextEdit[] {
  const nodes = descendants(tree);
  const timeouts = new Map<ts.CallExpression, number>();
  const edits: TextEdit[] = [];
  for (const { call, method, owner } of nodes.flatMap((node) => contextCall(node) ?? [])) {
    const [value] = call.arguments;
    if (value && method === 'timeout') timeouts.set(owner, millisecondsOf(value) || maxTimeoutMs);
    if (call.end > owner.end) edits.push({ start: owner.end, end: call.end, text: '' });
    else edits.push(ts.isBlock(call.parent.parent) ? replace(call.parent, '') : replace(call, 'undefined'));
  }
  // In Vitest, only tests inherit the limit of their group.
  for (const hook of nodes.filter(isHook)) {
    const ms = [hook, ...groupsAround(hook)].map((call) => timeouts.get(call)).find(Boolean);
    if (ms) timeouts.set(hook, ms);
  }
  for (const [call, ms] of timeouts) edits.push(insert(call.arguments.at(-1)?.end ?? 0, `, ${String(ms)}`));
  return edits;
}

const unitsInMs: Record<string, number> = { ms: 1, s: 1_000, m: 60_000 };

/** The milliseconds in a text such as `500` or `1.5s`. */
export function parseDuration(text: string): number | undefined {
  const [, amount, unit = 'ms'] = /^(\d*\.?\d+) ?(ms|s|m)?$/.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * (unitsInMs[unit] ?? 1);
}

/** The value of a time limit that is a literal, a constant, or a sum or product of those. */
export function millisecondsOf(node: ts.Node): number | undefined {
  if (ts.isNumericLiteral(node) || ts.isStringLiteralLike(node)) return parseDuration(node.text);
  if (node.getText() === 'Infinity') return 0;
  if (ts.isIdentifier(node)) {
    const [declaration, rival] = declarationsOf(node.text, node);
    if (!declaration || rival || !ts.isVariableDeclaration(declaration) || !declaration.initializer)
      return undefined;
    const isConstant = declaration.end <= node.pos && (declaration.parent.flags & ts.NodeFlags.Const) !== 0;
    return isConstant ? millisecondsOf(declaration.initializer) : undefined;
  }
  if (!ts.isBinaryExpression(node)) return undefined;
  const left = millisecondsOf(node.left);
  const right = millisecondsOf(node.right);
  if (left === undefined || right === undefined) return undefined;
  return { '+': left + right, '*': left * right }[node.operatorToken.getText()];
}

/** Hooks and tests share values through `this`. Each group has its own, which inherits from that of the group around it. */
export function replaceContext(tree: ts.SourceFile): TextEdit[] {
  const uses = descendants(tree).filter(ownerOfContext);
  if (uses.length === 0) return [];
  const nameAt = (node: ts.Node): string => `mochaContext${String(groupsAround(node).length)}`;
  const groups = [...new Set(uses.flatMap(groupsAround))];
  const declarations = groups.flatMap((group) => {
    const body = group.arguments.find(isCallback)?.body;
    if (!body) return [];
    const declaration = `\nconst ${nameAt(body)} = Object.create(${nameAt(group)});\n`;
    return ts.isBlock(body) ? [insert(body.getStart() + 1, declaration)] : wrap(body, `{${declaration}`, '}');
  });
  return [
    insert(0, 'const mochaContext0: any = {};\n'),
    ...declarations,
    ...uses.map((use) => replace(use, nameAt(use))),
  ];
}

/** Only a run shows whether a body such as `failsWith(404)` takes `done`. */
export function adaptComputedBodies(tree: ts.SourceFile): TextEdit[] {
  return descendants(tree)
    .filter((node) => isTest(node) || isHook(node))
    .filter((call) => chainOf(call).length === 1)
    .flatMap((call) => call.arguments.at(isHook(call) ? 0 : 1) ?? [])
    .filter((body) => !functionOf(body) && !ts.isObjectLiteralExpression(body))
    .flatMap((body) => wrap(body, 'withDone(', ')'));
}

/** Mocha runs a group's own tests before its inner groups, which matters if they share state. */
export function runGroupsLast(tree: ts.SourceFile): TextEdit[] {
  const hasLateTest = [tree, ...descendants(tree).filter(isGroup)].some((group) => {
    const members = outermost(group, isTestOrGroup);
    return members.some(isGroup) && members.findIndex(isGroup) < members.findLastIndex(isTest);
  });
  return hasLateTest ? [insert(tree.end, orderAdapter)] : [];
}

const orderAdapter = `

// As in Mocha, a group's own tests run before its inner groups.
beforeAll(({}, file) => {
  const moveGroupsLast = ({ tasks = [] }: any) => {
    tasks.sort((one: any, other: any) => Number(one.type === 'suite') - Number(other.type === 'suite'));
    tasks.forEach(moveGroupsLast);
  };
  moveGroupsLast(file);
});
`;
