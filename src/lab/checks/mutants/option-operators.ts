/** Mistakes in the options of a call: a missing condition, or a limit that is too low. */
import ts from 'typescript';
import { insert, replace, wrap, type TextEdit } from '../../../shared/loaders/files/syntax.ts';
import { nameOf, storeCalls, unwrap, type HandlerSource } from './handler-source.ts';
import type { Mutation } from './mutation.ts';

type Property = ts.PropertyAssignment | ts.ShorthandPropertyAssignment;

/** `owner` is the call that has the option, or the constant through which calls share it. */
export interface Option {
  name: string;
  value: ts.Expression;
  property: Property;
  owner: string;
  call: ts.CallExpression;
}

export function dropConditions(source: HandlerSource): Mutation[] {
  const isCondition = ({ name, value }: Option): boolean => {
    const type = source.checker.typeToString(source.checker.getTypeAtLocation(value));
    if (name === 'consistency') return type !== '"eventual"';
    return /^(if([A-Z].*)?|idempotencyKey)$/.test(name) && type !== 'false';
  };
  return allOptions(source)
    .filter(isCondition)
    .map(({ name, property, owner }) => ({
      what: `drop option ${name} from ${owner}`,
      node: property,
      edits: [remove(property)],
    }));
}

/** Removes a property with its comma, or the whole argument if nothing else is in it. */
export function remove(property: Property): TextEdit {
  const { parent: literal } = property;
  const siblings = literal.properties;
  if (siblings.length === 1 && ts.isCallExpression(literal.parent)) {
    const previous = literal.parent.arguments.at(-2);
    if (previous && literal.parent.arguments.at(-1) === literal)
      return { start: previous.end, end: literal.end, text: '' };
  }
  const next = siblings[siblings.indexOf(property) + 1];
  return { start: property.getStart(), end: next?.getStart() ?? siblings.end, text: '' };
}

export function halveLimits(source: HandlerSource): Mutation[] {
  return allOptions(source)
    .filter(({ name }) => name === 'limit' || name === 'max')
    .flatMap(({ name, value, property, owner }) => {
      const type = source.checker.getTypeAtLocation(value);
      if (type.isNumberLiteral() && type.value <= 1) return [];
      // A constant keeps its value elsewhere: if all its uses changed, the design would often be correct again.
      const half = type.isNumberLiteral() ? Math.ceil(type.value / 2) : `Math.ceil((${value.getText()}) / 2)`;
      return {
        what: `halve ${name} of ${owner}`,
        node: property,
        edits: [replace(property, `${name}: ${half}`)],
      };
    });
}

export function limitQueries(source: HandlerSource, pageSize: number): Mutation[] {
  return storeCalls(source, 'query').flatMap(({ call }) => {
    const [where, options] = call.arguments;
    const hasLimit = options && source.checker.getTypeAtLocation(options).getProperty('limit');
    if (!where || hasLimit) return [];
    const edits = options
      ? wrap(options, '{ ...', `, limit: ${pageSize} }`)
      : [insert(where.end, `, { limit: ${pageSize} }`)];
    return { what: `limit ${nameOf(call, source)} to ${pageSize}`, node: call, edits, limit: pageSize };
  });
}

/** A list of keys is rarely long, and a job that asks for due rows gets the others in its next run. */
export function limitLongQueries(source: HandlerSource, pageSize: number): Mutation[] {
  const mayBeLong = ({ node }: Mutation): boolean => !/\bin:|\blte?: Date\.now\(\)/.test(node.getText());
  return limitQueries(source, pageSize).filter(mayBeLong);
}

/** The options of all calls, each once. A row may have a column `max`, so of a store's arguments only `options` counts. */
export function allOptions(source: HandlerSource): Option[] {
  const found = new Map<Property, Option>();
  for (const [call, kind] of source.calls) {
    if (kind === 'own') continue;
    const parameters = source.checker.getResolvedSignature(call)?.parameters ?? [];
    const options = call.arguments
      .filter((_, index) => kind === 'third party' || parameters[index]?.name === 'options')
      .flatMap((argument) => optionsIn(argument, nameOf(call, source), source));
    for (const option of options) found.set(option.property, { ...option, call });
  }
  return [...found.values()];
}

/** Follows constants and spreads to the properties of an object. */
function optionsIn(wrapped: ts.Expression, owner: string, source: HandlerSource): Omit<Option, 'call'>[] {
  const node = unwrap(wrapped);
  if (ts.isIdentifier(node)) {
    const declaration = source.checker.getSymbolAtLocation(node)?.valueDeclaration;
    const value = declaration && ts.isVariableDeclaration(declaration) && declaration.initializer;
    return value ? optionsIn(value, node.text, source) : [];
  }
  if (!ts.isObjectLiteralExpression(node)) return [];
  return node.properties.flatMap((property): Omit<Option, 'call'>[] => {
    if (ts.isSpreadAssignment(property)) return optionsIn(property.expression, owner, source);
    if (ts.isShorthandPropertyAssignment(property))
      return [{ name: property.name.text, value: property.name, property, owner }];
    if (!ts.isPropertyAssignment(property)) return [];
    const name = property.name.getText().replace(/['"]/g, '');
    return [{ name, value: property.initializer, property, owner }];
  });
}
