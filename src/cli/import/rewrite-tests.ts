import ts from 'typescript';

const vitestGlobals = [
  'afterAll',
  'afterEach',
  'beforeAll',
  'beforeEach',
  'describe',
  'expect',
  'it',
  'test',
  'vi',
];

/** Converts a Jest or Vitest suite to Vitest with explicit imports and no skipped tests. */
export function convertToVitest(text: string): string {
  const enabled = text
    .replace(/^import [^;'"]* from ['"](?:@jest\/globals|vitest)['"];?\n/gm, '')
    .replace(/\bx(it|test|describe)\b/g, '$1')
    .replace(/\b(it|test|describe)\.(?:skip|only)\b/g, '$1')
    .replace(/\bjest\./g, 'vi.');
  const used = vitestGlobals.filter((name) =>
    new RegExp(String.raw`(?<![.\w'])${name}\s*[.(]`).test(enabled),
  );
  return `import { ${used.join(', ')} } from 'vitest';\n${enabled.trimStart()}`;
}

/** Removes all tests but the first, to make the learner's sample. */
export function keepFirstTest(text: string): string {
  const source = ts.createSourceFile('a.test.ts', text, ts.ScriptTarget.Latest, true);
  const tests: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isExpressionStatement(node) && /^(it|test)\b/.test(node.getText())) tests.push(node);
    else ts.forEachChild(node, visit);
  };
  visit(source);
  const rest = tests.slice(1).reverse();
  return rest.reduce(
    (result, node) => result.slice(0, node.getFullStart()) + result.slice(node.getEnd()),
    text,
  );
}

/** Replaces each function body, except in constructors, with a `throw`. */
export function stubOutFunctions(text: string): string {
  const source = ts.createSourceFile('a.ts', text, ts.ScriptTarget.Latest, true);
  const bodies: ts.Block[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node) && 'body' in node && node.body && ts.isBlock(node.body)) {
      if (!ts.isConstructorDeclaration(node)) bodies.push(node.body);
    } else ts.forEachChild(node, visit);
  };
  visit(source);
  return bodies.reduceRight(
    (result, body) =>
      `${result.slice(0, body.getStart())}{\n  throw new Error('Write this.');\n}${result.slice(body.getEnd())}`,
    text,
  );
}
