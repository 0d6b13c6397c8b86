/** Mistakes in the control flow: a missing guard, or a loop that ends early. */
import ts from 'typescript';
import { replace, wrap } from '../../../shared/loaders/files/syntax.ts';
import { callsIn, nameOf, nodesIn, unwrap, type HandlerSource } from './handler-source.ts';
import type { Mutation } from './mutation.ts';

const maxRounds = 3;

/** A guard is an `if` without `else` that leaves early or that makes a call. Each part of its condition is dropped. */
export function dropGuards(source: HandlerSource): Mutation[] {
  return nodesIn(source.file)
    .filter(ts.isIfStatement)
    .filter(({ elseStatement }) => elseStatement === undefined)
    .flatMap(({ expression, thenStatement }) => {
      const leaves = endsInJump(thenStatement);
      if (!leaves && callsIn(thenStatement, source.calls).length === 0) return [];
      const separator = leaves ? ts.SyntaxKind.BarBarToken : ts.SyntaxKind.AmpersandAmpersandToken;
      return operandsOf(expression, separator).map((node) => ({
        what: `drop guard on ${nameOf(node, source)}`,
        node,
        // The condition is still evaluated, because it may be a write.
        edits: leaves ? wrap(node, '(', ') && false') : wrap(node, '((', ') || true)'),
      }));
    });
}

function endsInJump(statement: ts.Statement | undefined): boolean {
  if (!statement) return false;
  if (ts.isBlock(statement)) return endsInJump(statement.statements.at(-1));
  return (
    ts.isReturnStatement(statement) ||
    ts.isBreakOrContinueStatement(statement) ||
    ts.isThrowStatement(statement)
  );
}

function operandsOf(condition: ts.Expression, separator: ts.SyntaxKind): ts.Expression[] {
  const node = unwrap(condition);
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== separator) return [condition];
  return [...operandsOf(node.left, separator), ...operandsOf(node.right, separator)];
}

export function returnForContinue(source: HandlerSource): Mutation[] {
  return nodesIn(source.file)
    .filter(ts.isContinueStatement)
    .map((node) => {
      const owner = ts.isBlock(node.parent) ? node.parent.parent : node.parent;
      const after = ts.isIfStatement(owner) ? ` after ${nameOf(owner.expression, source)}` : '';
      return { what: `return for continue${after}`, node, edits: [replace(node, 'return;')] };
    });
}

/** A loop that retries or pages until it is done gives up early. */
export function boundLoops(source: HandlerSource): Mutation[] {
  return nodesIn(source.file).flatMap((node) => {
    const isEndless = ts.isForStatement(node) && !node.initializer && !node.condition && !node.incrementor;
    if (!isEndless && !ts.isWhileStatement(node)) return [];
    if (callsIn(node.statement, source.calls).length === 0) return [];
    const condition = ts.isWhileStatement(node) ? ` && (${node.expression.getText()})` : '';
    const text = `for (let $round = 0; $round < ${maxRounds}${condition}; $round += 1)`;
    const edits = [{ start: node.getStart(), end: node.statement.pos, text }];
    return { what: `stop repeating ${nameOf(node, source)} after ${maxRounds} rounds`, node, edits };
  });
}
