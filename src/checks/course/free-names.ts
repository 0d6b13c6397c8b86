import ts from 'typescript';

/** The variables that a JavaScript expression reads but does not declare. */
export function freeNames(expression: string): string[] {
  const source = ts.createSourceFile('expression.tsx', `[${expression}\n]`, ts.ScriptTarget.Latest, true);
  const used = new Set<string>();
  const declared = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (!ts.isIdentifier(node)) return ts.forEachChild(node, visit);
    const parent = node.parent as ts.Node & Partial<Record<'name' | 'propertyName' | 'tagName', ts.Node>>;
    if (parent.propertyName === node || parent.tagName === node) return;
    if (parent.name !== node || ts.isShorthandPropertyAssignment(parent)) used.add(node.text);
    else if (declaresVariable(parent)) declared.add(node.text);
  };
  visit(source);
  return [...used].filter((name) => name !== '' && !declared.has(name));
}

const declaresVariable = (node: ts.Node): boolean =>
  ts.isParameter(node) ||
  ts.isVariableDeclaration(node) ||
  ts.isBindingElement(node) ||
  ts.isFunctionDeclaration(node) ||
  ts.isFunctionExpression(node) ||
  ts.isClassLike(node);
