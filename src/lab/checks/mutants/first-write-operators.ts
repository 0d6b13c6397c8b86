/** Mistakes in creating a row or a key, which show when two requests create it at once, or when a retry comes late. */
import ts from 'typescript';
import { replace } from '../../../shared/loaders/files/syntax.ts';
import { isInTransaction } from './call-operators.ts';
import {
  isResultUnused,
  nameOf,
  nodesIn,
  receiverOf,
  storeCalls,
  tableCalls,
  type HandlerSource,
  type StoreCallSite,
} from './handler-source.ts';
import type { Mutation } from './mutation.ts';
import { remove } from './option-operators.ts';

/** The inserts that two requests may make with one key, which leaves out those of a function that draws a random ID. */
function contestedInserts(source: HandlerSource): StoreCallSite[] {
  return storeCalls(source, 'insert').filter(({ call }) => {
    const code = ts.findAncestor(call, ts.isFunctionLike)?.getText() ?? '';
    return !/\brandom\w*\(/.test(code);
  });
}

/** An `insert` whose result matters becomes a `get` and a `put`. */
export function splitInserts(source: HandlerSource): Mutation[] {
  return contestedInserts(source).flatMap(({ call, store }) => {
    const key = keyColumnsOf(call, source).map((column) => `${column}: $row.${column}`);
    if (key.length === 0 || isResultUnused(call) || isInTransaction(call, source)) return [];
    const read = `await ${store}.get({ ${key.join(', ')} }, { consistency: 'strong' })`;
    const write = `${store}.put($row, ...$options).then(() => true)`;
    const edits = [replace(call.expression, `(async ($row, ...$options) => !(${read}) && ${write})`)];
    return { what: `get and put for ${nameOf(call, source)}`, node: call, edits };
  });
}

function keyColumnsOf(call: ts.CallExpression, source: HandlerSource): string[] {
  const table = receiverOf(call, 'Table', source);
  const key = table && source.checker.getTypeArguments(table)[1];
  const columns = key?.isUnion() ? key.types : [key];
  return columns.flatMap((column) => (column?.isStringLiteral() ? column.value : []));
}

/** Any other `insert` becomes a `put`, if its rows can change later: a repeat then resets the row. */
export function overwriteRows(source: HandlerSource): Mutation[] {
  return contestedInserts(source)
    .filter(({ call }) => isResultUnused(call))
    .filter(({ call }) => tableCalls(call, source, 'update', 'increment', 'put').length > 0)
    .map(({ call, store }) => ({
      what: `put for ${nameOf(call, source)}`,
      node: call,
      edits: [replace(call.expression, `${store}.put`)],
    }));
}

/** A compare-and-set such as `old ? { ifEquals: old } : { ifAbsent: true }` loses its second condition. */
export function dropFirstConditions({ file }: HandlerSource): Mutation[] {
  return nodesIn(file)
    .filter(ts.isPropertyAssignment)
    .filter(({ name, parent }) => name.getText() === 'ifAbsent' && ts.isConditionalExpression(parent.parent))
    .map((node) => ({ what: 'drop option ifAbsent from the first write', node, edits: [remove(node)] }));
}
