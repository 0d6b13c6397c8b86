/** Helpers for reading and editing source text through TypeScript's syntax tree. */
import ts from 'typescript';

export const parse = (text: string, path = 'source.ts'): ts.SourceFile =>
  ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);

/** All descendants of `root`, in source order. */
export function descendants(root: ts.Node): ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    found.push(node);
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(root, visit);
  return found;
}

/** The descendants of `root` that match and are not inside another match, in source order. */
export function outermost(root: ts.Node, matches: (node: ts.Node) => boolean): ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (matches(node)) found.push(node);
    else ts.forEachChild(node, visit);
  };
  ts.forEachChild(root, visit);
  return found;
}

export interface TextEdit {
  start: number;
  end: number;
  text: string;
}

export const replace = (node: ts.Node, text: string): TextEdit => ({
  start: node.getStart(),
  end: node.getEnd(),
  text,
});

export const insert = (offset: number, text: string): TextEdit => ({ start: offset, end: offset, text });

export const wrap = (node: ts.Node, before: string, after: string): TextEdit[] => [
  insert(node.getStart(), before),
  insert(node.getEnd(), after),
];

/** The edits must not overlap. */
export const applyEdits = (source: string, edits: readonly TextEdit[]): string =>
  edits
    .toSorted((one, other) => one.start - other.start)
    .reduceRight((result, { start, end, text }) => result.slice(0, start) + text + result.slice(end), source);

export const lineOf = (node: ts.Node): number =>
  node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1;

export type Callback = ts.ArrowFunction | ts.FunctionExpression;

export const isCallback = (node: ts.Node): node is Callback =>
  ts.isArrowFunction(node) || ts.isFunctionExpression(node);

export const isFunctionBody = (node: ts.Node): boolean =>
  ts.isFunctionLike(node.parent) && 'body' in node.parent && node.parent.body === node;

export const hasFunctions = (root: ts.Node): boolean => outermost(root, isFunctionBody).length > 0;

export const hasModifier = (node: ts.Node, kind: ts.SyntaxKind): boolean =>
  ts.canHaveModifiers(node) && (ts.getModifiers(node) ?? []).some((modifier) => modifier.kind === kind);

export const isAssignment = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken;

/** The names in a chain of members and calls: `['it', 'each']` for `it.each([1])(…)`. Empty for any other expression. */
export function chainOf(node: ts.Node): string[] {
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isCallExpression(node)) return chainOf(node.expression);
  if (ts.isTaggedTemplateExpression(node)) return chainOf(node.tag);
  if (!ts.isPropertyAccessExpression(node)) return [];
  const start = chainOf(node.expression);
  return start.length > 0 ? [...start, node.name.text] : [];
}

/** Whether a node uses a variable or a type, as opposed to declaring one or naming a member. */
export function isReference(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false;
  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent) || ts.isExportSpecifier(parent)) return true;
  const { name, propertyName } = parent as { name?: ts.Node; propertyName?: ts.Node };
  return name !== node && propertyName !== node;
}

export const referencedNames = (root: ts.Node): Set<string> =>
  new Set(
    descendants(root)
      .filter(isReference)
      .map(({ text }) => text),
  );

/** The names that a statement or a declaration adds to its scope. */
export function declaredNames(node: ts.Node): string[] {
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isVariableStatement(node)) return node.declarationList.declarations.flatMap(declaredNames);
  if (ts.isObjectBindingPattern(node) || ts.isArrayBindingPattern(node) || ts.isNamedImports(node))
    return [...node.elements].flatMap(declaredNames);
  const { name, importClause, namedBindings } = node as Partial<
    Record<'name' | 'importClause' | 'namedBindings', ts.Node>
  >;
  return [name, importClause, namedBindings].flatMap((part) => (part ? declaredNames(part) : []));
}

/** The references to names that the file does not declare in an enclosing scope. */
export function globalReferences(tree: ts.SourceFile): ts.Identifier[] {
  const options = { noLib: true, noResolve: true, types: [] };
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => tree };
  const checker = ts.createProgram([tree.fileName], options, host).getTypeChecker();
  const meaning = ts.SymbolFlags.Value | ts.SymbolFlags.Alias;
  return descendants(tree)
    .filter(isReference)
    .filter((node) => !checker.resolveName(node.text, node, meaning, false));
}

const printer = ts.createPrinter({ removeComments: true });

export const withoutComments = (text: string): string => printer.printFile(parse(text));
