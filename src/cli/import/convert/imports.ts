import ts from 'typescript';
import { applyEdits, declaredNames, descendants, isReference, parse, replace } from '../syntax.ts';

/** An `import`, an `export … from`, a `require()` or an `import()`. */
export interface ImportSite {
  /** The expression that names the module. */
  node: ts.Node;
  /** Undefined if only a run could tell. */
  specifier: string | undefined;
  /** Whether the compiler removes the import, because no value of it is used. */
  isErased: boolean;
}

/** Packages whose functions Vitest has under the same names. */
export const isTestFramework = (specifier: string | undefined): boolean =>
  /^(?:vitest|@jest\/globals|expect-type)$/.test(specifier ?? '');

/** Packages whose assertions only a compiler checks. */
export const isTypeTester = (specifier: string | undefined): boolean =>
  /^(?:tsd|tsd-lite|ts-expect)$/.test(specifier ?? '');

export function findImports(root: ts.Node): ImportSite[] {
  return [root, ...descendants(root)].flatMap((parent) => {
    const node = specifierNode(parent);
    if (!node) return [];
    const value = constantValue(node);
    return [{ node, specifier: typeof value === 'string' ? value : undefined, isErased: isErased(parent) }];
  });
}

/** Replaces each specifier for which `rename` has a new one. */
export function rewriteImports(text: string, rename: (specifier: string) => string | undefined): string {
  const edits = findImports(parse(text)).flatMap(({ node, specifier }) => {
    const renamed = specifier && rename(specifier);
    return renamed ? [replace(node, `'${renamed}'`)] : [];
  });
  return applyEdits(text, edits);
}

/** Whether a statement does nothing but import. */
export function isImportStatement(node: ts.Node): boolean {
  if (!ts.isVariableStatement(node))
    return ts.isImportDeclaration(node) || ts.isImportEqualsDeclaration(node);
  return node.declarationList.declarations.every(({ initializer }) =>
    /^require\([^()]*\)[.\w]*$/.test(initializer?.getText() ?? ''),
  );
}

function specifierNode(node: ts.Node): ts.Node | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.moduleSpecifier;
  if (ts.isExternalModuleReference(node)) return node.expression;
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) return node.argument.literal;
  if (!ts.isCallExpression(node)) return undefined;
  return /^(?:require|import)$/.test(node.expression.getText()) ? node.arguments[0] : undefined;
}

function isErased(node: ts.Node): boolean {
  if (ts.isExportDeclaration(node)) return node.isTypeOnly;
  if (!ts.isImportDeclaration(node) || !node.importClause) return ts.isImportTypeNode(node);
  if (node.importClause.phaseModifier === ts.SyntaxKind.TypeKeyword) return true;
  const names = declaredNames(node);
  const isType = (each: ts.Node): boolean => ts.isTypeQueryNode(each) || ts.isPartOfTypeNode(each);
  const uses = descendants(node.getSourceFile()).filter(
    (each) => isReference(each) && names.includes(each.text),
  );
  return uses.every((use) => ts.findAncestor(use, isType));
}

const unknown = Symbol('unknown');
type Constant = string | boolean | undefined | typeof unknown;

/**
 * The value of an expression if no environment variable is set. A suite that chooses its import by one, as in
 * `process.env.SOLVED ? './solution' : './index'`, then imports what it does for learners.
 */
function constantValue(node: ts.Node): Constant {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isParenthesizedExpression(node)) return constantValue(node.expression);
  if (/^process\.env(?:\.\w+|\[[^\]]+\])$/.test(node.getText())) return undefined;
  if (ts.isIdentifier(node)) return variableValue(node);
  if (ts.isBinaryExpression(node)) return operationValue(node);
  if (ts.isTemplateExpression(node)) {
    const spans = node.templateSpans.flatMap(({ expression, literal }): Constant[] => [
      constantValue(expression),
      literal.text,
    ]);
    return concatenate([node.head.text, ...spans]);
  }
  if (!ts.isConditionalExpression(node)) return unknown;
  const condition = constantValue(node.condition);
  return condition === unknown ? unknown : constantValue(condition ? node.whenTrue : node.whenFalse);
}

function variableValue(name: ts.Identifier): Constant {
  const declarations = descendants(name.getSourceFile()).filter(ts.isVariableDeclaration);
  const [declaration, rival] = declarations.filter((each) => each.name.getText() === name.text);
  if (!declaration?.initializer || rival || declaration.end > name.pos) return unknown;
  return declaration.parent.flags & ts.NodeFlags.Const ? constantValue(declaration.initializer) : unknown;
}

function operationValue(node: ts.BinaryExpression): Constant {
  const left = constantValue(node.left);
  const right = constantValue(node.right);
  if (left === unknown || right === unknown) return unknown;
  const operator = node.operatorToken.getText();
  if (operator === '||') return left || right;
  if (operator === '??') return left ?? right;
  if (operator.startsWith('==')) return left === right;
  if (operator.startsWith('!=')) return left !== right;
  return operator === '+' ? concatenate([left, right]) : unknown;
}

const concatenate = (parts: readonly Constant[]): Constant =>
  parts.every((part) => typeof part === 'string') ? parts.join('') : unknown;
