/** Mistakes that show only as time passes: a wrong TTL, a capped delay, or data that is never cleaned up. */
import ts from 'typescript';
import { insert, replace } from '../../../shared/loaders/files/syntax.ts';
import {
  functionAround,
  isResultUnused,
  methodOf,
  nameOf,
  nodesIn,
  oneLine,
  receiverOf,
  storeCalls,
  tableCalls,
  type HandlerSource,
} from './handler-source.ts';
import type { Mutation } from './mutation.ts';
import { allOptions, remove, type Option } from './option-operators.ts';

/** The longest delay that Amazon SQS accepts. */
const maxDelayMs = 15 * 60_000;
const dayMs = 24 * 3_600_000;

const ttlsIn = (source: HandlerSource): Option[] => allOptions(source).filter(({ name }) => name === 'ttlMs');

/** Whether an expression consists only of literals and of variables at the top level of the module. */
function isConstant(value: ts.Expression, { checker, file }: HandlerSource): boolean {
  const isTopLevel = (name: ts.Identifier): boolean => {
    const symbol =
      checker.getShorthandAssignmentValueSymbol(name.parent) ?? checker.getSymbolAtLocation(name);
    const statement = symbol?.valueDeclaration?.parent.parent;
    return statement !== undefined && ts.isVariableStatement(statement) && statement.parent === file;
  };
  return nodesIn(value).filter(ts.isIdentifier).every(isTopLevel);
}

export function capDelays(source: HandlerSource): Mutation[] {
  return allOptions(source)
    .filter(({ name, value }) => name === 'delayMs' && !isConstant(value, source))
    .map(({ value, property, owner }) => ({
      what: `cap delayMs of ${owner} at 15 minutes`,
      node: property,
      edits: [replace(property, `delayMs: Math.min(${value.getText()}, ${maxDelayMs})`)],
    }));
}

/** A cache may lose an entry at any time, so only the TTLs of rows and objects are shortened. */
export function halveTtls(source: HandlerSource): Mutation[] {
  return ttlsIn(source)
    .filter(({ call }) => !receiverOf(call, 'Cache', source))
    .map(({ value, property, owner }) => ({
      what: `halve ttlMs of ${owner}`,
      node: property,
      edits: [replace(property, `ttlMs: (${value.getText()}) / 2`)],
    }));
}

/** A counter or a list usually has its time window in its key, so that its TTL only frees memory. */
export function dropTtls(source: HandlerSource): Mutation[] {
  return ttlsIn(source)
    .filter(({ call }) => ['set', 'put', 'insert'].includes(methodOf(call)))
    .map(({ property, owner }) => ({
      what: `drop option ttlMs from ${owner}`,
      node: property,
      edits: [remove(property)],
    }));
}

/** An inserted row is what detects a repeat. The rows of a table with a `delete` may be temporary anyway. */
export function expireRows(source: HandlerSource): Mutation[] {
  return storeCalls(source, 'insert').flatMap(({ call }) => {
    const [row, options] = call.arguments;
    if (!row || options || tableCalls(call, source, 'delete').length > 0) return [];
    const edits = [insert(row.end, `, { ttlMs: ${dayMs} }`)];
    return { what: `expire ${nameOf(call, source)} after a day`, node: call, edits };
  });
}

/** Where one function reads and fills a key of a cache, each hit starts the TTL again. */
export function renewTtls(source: HandlerSource): Mutation[] {
  const fills = ttlsIn(source).filter(
    ({ call, value }) => methodOf(call) === 'set' && isResultUnused(call) && isConstant(value, source),
  );
  return storeCalls(source, 'get').flatMap(({ call: read, store }) => {
    const [key] = read.arguments;
    if (!key || !receiverOf(read, 'Cache', source)) return [];
    const fill = fills.findLast(
      ({ call }) =>
        functionAround(call) === functionAround(read) && call.arguments[0]?.getText() === key.getText(),
    );
    if (!fill) return [];
    const options = `{ ifEquals: $hit, ttlMs: ${oneLine(fill.value)} }`;
    const renew = `await ${store}.set(${oneLine(key)}, $hit, ${options})`;
    const edits = [insert(read.end, `.then(async ($hit) => { if ($hit) ${renew}; return $hit; })`)];
    return { what: `renew the TTL at ${nameOf(read, source)}`, node: read, edits };
  });
}

export function skipCleanUps(source: HandlerSource): Mutation[] {
  return storeCalls(source, 'delete', 'sortedRemove')
    .filter(({ call }) => isResultUnused(call))
    .map(({ call }) => ({
      what: `skip ${nameOf(call, source)}`,
      node: call,
      edits: [replace(call, 'undefined')],
    }));
}
