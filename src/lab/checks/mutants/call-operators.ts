/** Mistakes in how a call is made: without waiting, without its error, or outside its transaction. */
import ts from 'typescript';
import { insert, replace, type TextEdit } from '../../../shared/loaders/files/syntax.ts';
import {
  callsIn,
  isResultUnused,
  methodOf,
  nameOf,
  nodesIn,
  oneLine,
  receiverOf,
  unwrap,
  type HandlerSource,
} from './handler-source.ts';
import type { Mutation } from './mutation.ts';

export function dropAwaits(source: HandlerSource): Mutation[] {
  return nodesIn(source.file)
    .filter(ts.isAwaitExpression)
    .filter((node) => ts.isExpressionStatement(node.parent))
    .filter((node) => callsIn(node, source.calls).some((call) => !isInTransaction(call, source)))
    .map((node) => {
      const [combinator] = /^Promise\.\w+/.exec(node.expression.getText()) ?? [];
      const awaited = combinator ? `${combinator} of ${nameOf(node, source)}` : nameOf(node, source);
      // With nothing in its place, an opening bracket would continue the line above.
      const edits = [replace(node.getFirstToken() as ts.Node, 'void')];
      return { what: `do not await ${awaited}`, node, edits };
    });
}

export function swallowErrors(source: HandlerSource): Mutation[] {
  return [...source.calls].flatMap(([call, kind]) => {
    const fallback = fallbackOf(call, source);
    const isHandled = ts.isPropertyAccessExpression(call.parent) && call.parent.name.text === 'catch';
    // A cache may always miss, so a failed read is rightly treated as a miss.
    const isCacheRead = receiverOf(call, 'Cache', source) && methodOf(call).startsWith('get');
    // The mutants of the queries in that function already return an empty list.
    const isRepeat = kind === 'own' && fallback === '[]';
    if (fallback === undefined || isHandled || isCacheRead || isRepeat || isInTransaction(call, source))
      return [];
    const edits = [insert(call.end, `.catch(() => ${fallback})`)];
    return { what: `swallow ${nameOf(call, source)}`, node: call, edits };
  });
}

/** What stands for “nothing” in a call's result. Without one, the mutant would only throw a `TypeError`. */
function fallbackOf(call: ts.CallExpression, { checker }: HandlerSource): string | undefined {
  const type = checker.getAwaitedType(checker.getTypeAtLocation(call)) ?? checker.getNeverType();
  const allows = (value: ts.Type): boolean => checker.isTypeAssignableTo(value, type);
  if (isResultUnused(call) || allows(checker.getUndefinedType())) return 'undefined';
  if (allows(checker.getNullType())) return 'null';
  if (allows(checker.getFalseType())) return 'false';
  if (allows(checker.getNumberType())) return '0';
  return checker.isArrayType(type) ? '[]' : undefined;
}

/**
 * The statements of a transaction take effect only with its commit, so it is the transaction that is not awaited or
 * whose error is swallowed. Its tables are those whose `increment` returns nothing.
 */
export function isInTransaction(call: ts.CallExpression, source: HandlerSource): boolean {
  const table = receiverOf(call, 'Table', source);
  const incremented = table && source.checker.getTypeArguments(table)[2];
  return incremented?.flags === ts.TypeFlags.Void;
}

/** The statements of a transaction become separate calls. */
export function splitTransactions(source: HandlerSource): Mutation[] {
  return [...source.calls.keys()].flatMap((transaction) => {
    const callee = transaction.expression;
    if (!ts.isPropertyAccessExpression(callee) || callee.name.text !== 'transaction') return [];
    const edits = [replace(callee, `Promise.resolve(${oneLine(callee.expression)}).then`)];
    return { what: `split ${nameOf(transaction, source)}`, node: transaction, edits };
  });
}

export function moveReads(source: HandlerSource): Mutation[] {
  return [...source.calls.keys()].flatMap((transaction) => {
    const callee = transaction.expression;
    if (!ts.isPropertyAccessExpression(callee) || callee.name.text !== 'transaction') return [];
    const work = transaction.arguments[0] && unwrap(transaction.arguments[0]);
    if (!work || !ts.isFunctionLike(work)) return [];
    return callsIn(work, source.calls).flatMap((read) => {
      const method = read.expression;
      if (!ts.isPropertyAccessExpression(method) || !['get', 'query'].includes(method.name.text)) return [];
      const table = tableOf(method.expression, work.parameters[0], source);
      if (table === undefined) return [];
      const { name, edits } = reachDatabase(transaction, callee.expression, work);
      edits.push(replace(method.expression, `${name}.${table}`));
      return { what: `move ${nameOf(read, source)} out of its transaction`, node: read, edits };
    });
  });
}

/** The table that `node` takes from `parameter`, as `tx.seats` or after `{ seats }`. */
function tableOf(
  node: ts.Expression,
  parameter: ts.Node | undefined,
  { checker }: HandlerSource,
): string | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    const declaration = checker.getSymbolAtLocation(node.expression)?.valueDeclaration;
    return parameter && declaration === parameter ? node.name.text : undefined;
  }
  const declaration = checker.getSymbolAtLocation(node)?.valueDeclaration;
  if (!declaration || !ts.isBindingElement(declaration)) return undefined;
  const isFromParameter = declaration.parent.parent === parameter;
  return isFromParameter ? (declaration.propertyName ?? declaration.name).getText() : undefined;
}

/** What the database is called inside `work`. If `work` hides its name, the edits give it another. */
function reachDatabase(
  transaction: ts.CallExpression,
  database: ts.Expression,
  work: ts.Node,
): { name: string; edits: TextEdit[] } {
  const name = oneLine(database);
  const used = nodesIn(database)
    .filter(ts.isIdentifier)
    .map(({ text }) => text);
  const isHidden = nodesIn(work)
    .filter((node) => ts.isParameter(node) || ts.isVariableDeclaration(node) || ts.isBindingElement(node))
    .some((declaration) => used.includes(declaration.name.getText()));
  if (!isHidden) return { name, edits: [] };
  const edits = [replace(database, '(($outside) => $outside'), insert(transaction.end, `)(${name})`)];
  return { name: '$outside', edits };
}
