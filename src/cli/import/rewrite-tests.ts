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

/** A suite for Jest or Vitest as one for Vitest in which every test runs and nothing is global. */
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

/** The suite with its first test alone: what learners see. */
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

/** Code with all that its functions do taken out: each says that it is still to be written. */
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
