/** Finds where a suite defines its tests, and relates those places to the tests of a report. */
import ts from 'typescript';
import type { TestRef } from '../../../domain/report.ts';
import { applyEdits, chainOf, descendants, outermost, parse, replace } from '../syntax.ts';

/** A call that defines a test. With `each` or in a loop, it defines several. */
export interface TestSite {
  call: ts.CallExpression;
  /** The titles of its groups, then its own. A computed title is undefined. */
  path: (string | undefined)[];
  /** Whether it or one of its groups is skipped. */
  isSkipped: boolean;
  /** Whether it has only a title. */
  isTodo: boolean;
}

const modifier = /^(?:each|for|only|skip|skipIf|runIf|todo|concurrent|sequential|shuffle|fails|failing)$/;

function isCallTo(name: RegExp, node: ts.Node): node is ts.CallExpression {
  if (!ts.isCallExpression(node)) return false;
  const [first = '', ...modifiers] = chainOf(node);
  const isContinued =
    ts.isPropertyAccessExpression(node.parent) ||
    (ts.isCallExpression(node.parent) && node.parent.expression === node);
  if (isContinued || !name.test(first) || !modifiers.every((each) => modifier.test(each))) return false;
  // The exercise's own function may be called `fit` or `test`.
  const [title, ...rest] = node.arguments;
  return (
    modifiers.length > 0 ||
    rest.some(ts.isFunctionLike) ||
    (title !== undefined && /^['"`]/.test(title.getText()) && ts.isExpressionStatement(node.parent))
  );
}

export const isTest = (node: ts.Node): node is ts.CallExpression => isCallTo(/^(?:[xf]?it|x?test)$/, node);

export const isGroup = (node: ts.Node): node is ts.CallExpression =>
  isCallTo(/^(?:[xf]?describe|suite)$/, node);

export const isHook = (node: ts.Node): node is ts.CallExpression =>
  ts.isCallExpression(node) && /^(?:before|after)(?:Each|All)$/.test(node.expression.getText());

export const isTestOrGroup = (node: ts.Node): node is ts.CallExpression => isTest(node) || isGroup(node);

/** The options of a test or a group, as in `it('…', { skip: true }, …)`. */
export const optionsOf = (call: ts.CallExpression): ts.ObjectLiteralElementLike[] =>
  call.arguments.filter(ts.isObjectLiteralExpression).flatMap(({ properties }) => [...properties]);

const isSkipped = (call: ts.CallExpression): boolean =>
  chainOf(call).some((name) => /^(?:x|skip|runIf|todo)/.test(name)) ||
  optionsOf(call).some(({ name }) => name?.getText() === 'skip');

/** The sites in source order. Converting a suite keeps that order, so an index identifies a site. */
export function findTestSites(root: ts.Node): TestSite[] {
  return descendants(root)
    .filter(isTest)
    .map((call) => {
      const calls = withGroups(call);
      return {
        call,
        path: calls.map(literalTitle),
        isSkipped: calls.some(isSkipped),
        isTodo: call.arguments.length < 2,
      };
    });
}

function withGroups(call: ts.CallExpression): ts.CallExpression[] {
  const group = ts.findAncestor(call.parent, isGroup);
  return group ? [...withGroups(group), call] : [call];
}

function literalTitle(call: ts.CallExpression): string | undefined {
  const [title] = call.arguments;
  const isPattern = chainOf(call).some((name) => name === 'each' || name === 'for');
  return title && ts.isStringLiteralLike(title) && !isPattern ? title.text : undefined;
}

/** The site of `test`, which is one of the `tests` that `sites` have defined. Undefined if the titles do not tell. */
export function siteOf(
  test: TestRef,
  tests: readonly TestRef[],
  sites: readonly TestSite[],
): TestSite | undefined {
  const fitting = sites.filter(
    ({ path }) =>
      path.length === test.path.length &&
      path.every((title, index) => title === undefined || title === test.path[index]),
  );
  const literal = fitting.filter(({ path }) => path.at(-1) !== undefined);
  const candidates = literal.length > 0 ? literal : fitting;
  if (candidates.length === 1) return candidates[0];
  const namesakes = tests.filter(({ path }) => path.join('\n') === test.path.join('\n'));
  return namesakes.length === candidates.length ? candidates[namesakes.indexOf(test)] : undefined;
}

/** Comments out the sites whose index is selected, and each group that has no others: Vitest fails an empty one. */
export function commentOutTests(text: string, isSelected: (index: number) => boolean): string {
  const tree = parse(text);
  const selected = new Set<ts.Node>(
    findTestSites(tree)
      .filter((_, index) => isSelected(index))
      .map(({ call }) => call),
  );
  const isDropped = (node: ts.Node): boolean => {
    if (!isGroup(node)) return selected.has(node);
    const members = outermost(node, isTestOrGroup);
    return members.length > 0 ? members.every(isDropped) : isEmptyGroup(node);
  };
  const edits = outermost(tree, isDropped).map((call) => {
    const { parent } = call;
    const isInBlock = ts.isExpressionStatement(parent) && 'statements' in parent.parent;
    const comment = `\n${call.getText().replace(/^/gm, '// ')}\n`;
    return isInBlock ? replace(parent, comment) : replace(call, `${comment}undefined`);
  });
  return applyEdits(text, edits);
}

/** A group may also get its tests from a function that it calls or names. */
const isEmptyGroup = (group: ts.CallExpression): boolean =>
  group.arguments
    .slice(1)
    .every((body) => ts.isFunctionLike(body) && !descendants(body).some(ts.isCallExpression));
