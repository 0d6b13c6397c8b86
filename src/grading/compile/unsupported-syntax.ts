import { alternativeInPackage } from '../../shared/domain/kata/packages.ts';
import { withPlainArrows } from './generic-arrows.ts';
import { closeParserGaps } from './parser-gaps.ts';
import { at, findParseError, tokenize, type Token } from './tokens.ts';

/** Valid TypeScript that the engine cannot run: its position, and what to write instead. */
export interface UnsupportedSyntax {
  line: number;
  column: number;
  endColumn: number;
  message: string;
}

interface SyntaxRule {
  firstToken: RegExp;
  /** Whether the unsupported syntax really starts at the token at `index`. */
  matches: (tokens: readonly Token[], index: number, code: string) => boolean;
  message: string;
}

const awaitMessage =
  'Top-level `await` is not supported here: wrap it in `async function main() { … }` and call `void main();`.';

const decoratorMessage =
  'Decorators are not supported here: call the function directly, on the class or in the method.';

/** Only a lesson's cell may have it. */
export const isAwait = ({ message }: UnsupportedSyntax): boolean => message === awaitMessage;

/** Shared by the editor, which marks this syntax, and the grader, which rejects it. */
const rules: SyntaxRule[] = [
  {
    firstToken: /^@/,
    matches: () => true,
    message: decoratorMessage,
  },
  {
    firstToken: /^accessor$/,
    matches: (tokens, i, code) =>
      /^accessor[ \t]+(?!(?:as|is|of|in|instanceof|satisfies|from)\s+[^\s=])[\w$#['"]/.test(
        code.slice(tokens[i]?.start),
      ),
    message: '`accessor` fields are not supported here: use a plain field, or a getter and a setter.',
  },
  {
    firstToken: /^['"]/,
    matches: isImportedName,
    message: 'Quoted import and export names are not supported here: use a plain identifier.',
  },
  {
    firstToken: /^await$/,
    matches: isTopLevelAwait,
    message: awaitMessage,
  },
  {
    firstToken: /^import$/,
    matches: (tokens, i) => isKeyword(tokens, i) && at(tokens, i + 1) === '.',
    message: '`import.meta` is not supported here: workspace files have no URL.',
  },
  {
    firstToken: /^(?:module|exports|require)$/,
    matches: shadowsModuleParameter,
    message:
      'The names `module`, `exports` and `require` are reserved at the top level of a file: choose another name.',
  },
];

const namespaceMessage =
  'A `namespace` with values is not supported here: export them from a separate file, or use an object.';

const deferMessage = '`import defer` is not supported here: use `import * as`, or `import()`.';

const flowMessage =
  'Flow’s types are not supported here: write them in TypeScript, or remove them with `flow-remove-types`.';

/**
 * Finds Flow, valid TypeScript that the engine cannot run, and imports of other parts of the kata's `packages`. Finds
 * nothing in another file that does not parse.
 */
export function findUnsupportedSyntax(code: string, packages: readonly string[] = []): UnsupportedSyntax[] {
  const tokens = tokenize(withPlainArrows(withNamespacesAsBlocks(code)));
  const parsable = tokens.length === 0 ? closeParserGaps(code) : code;
  if (parsable !== code) return findUnsupportedSyntax(parsable, packages);
  const byRule = tokens.flatMap(({ text, start, end }, index) => {
    const rule = rules.find(
      ({ firstToken, matches }) => firstToken.test(text) && matches(tokens, index, code),
    );
    return rule ? [{ start, end, message: rule.message }] : [];
  });
  const namespaces = findValueNamespaces(code, tokens).map((span) => ({
    ...span,
    message: namespaceMessage,
  }));
  const unparsed = tokens.length === 0 ? explainParseError(code) : [];
  return [...unparsed, ...namespaces, ...byRule, ...findUndeclaredImports(tokens, packages)].map(
    ({ start, end, message }) => {
      const lines = code.slice(0, start).split('\n');
      const column = (lines.at(-1) ?? '').length + 1;
      return { line: lines.length, column, endColumn: column + end - start, message };
    },
  );
}

/** Sucrase stops at a parameter's decorator, at `import defer`, and at Flow's types. */
function explainParseError(code: string): { start: number; end: number; message: string }[] {
  const start = findParseError(code) ?? 0;
  const end = start + 1;
  if (/^@[\w$]/.test(code.slice(start))) return [{ start, end, message: decoratorMessage }];
  if (/\bimport\s+defer\s*$/.test(code.slice(0, start))) return [{ start, end, message: deferMessage }];
  // The parser for Flow also accepts some ordinary mistakes.
  const looksLikeFlow = /@flow|:\s*\?[\w{(]|\{\|/.test(code);
  const isFlow = looksLikeFlow && findParseError(code, 'flow') === undefined;
  return isFlow ? [{ start, end, message: flowMessage }] : [];
}

function findUndeclaredImports(tokens: readonly Token[], packages: readonly string[]) {
  let isTypeOnly = false;
  return tokens.flatMap(({ text, start, end, isType }, i) => {
    if (/^(?:import|export|require)$/.test(text)) isTypeOnly = at(tokens, i + 1) === 'type';
    const keyword = at(tokens, at(tokens, i - 1) === '(' ? i - 2 : i - 1);
    const isImported = /^['"]/.test(text) && /^(?:from|import|require)$/.test(keyword);
    if (!isImported || isTypeOnly || isType) return [];
    const specifier = text.slice(1, -1);
    const advice = alternativeInPackage(specifier, packages);
    return advice ? [{ start, end, message: `\`${specifier}\` is not available here: ${advice}.` }] : [];
  });
}

/** Whether a string literal is next to the `as` of an import or export. */
function isImportedName(tokens: readonly Token[], i: number): boolean {
  if (at(tokens, i - 1) === 'as' && at(tokens, i - 2) === '*') return true;
  if (at(tokens, i - 1) !== 'as' && at(tokens, i + 1) !== 'as') return false;
  const open = tokens.slice(0, i).findLastIndex(({ text }) => text === '{' || text === '}' || text === ';');
  return at(tokens, open) === '{' && /^(?:import|export|type)$/.test(at(tokens, open - 1));
}

/** Whether a token is not an identifier, a property or part of a type. */
const isKeyword = (tokens: readonly Token[], i: number): boolean =>
  !tokens[i]?.isName && !tokens[i]?.isType && !/^(?:\??\.|#)$/.test(at(tokens, i - 1));

/** Members of classes and enums may be called `await`. */
function isTopLevelAwait(tokens: readonly Token[], i: number): boolean {
  const isMethod = at(tokens, i + 1) === '(' && tokens[i + 1]?.isInFunction === true;
  const isMember = isMethod || /^[=:;,?}]$/.test(at(tokens, i + 1));
  return isKeyword(tokens, i) && !tokens[i]?.isInFunction && !isMember;
}

/**
 * A file runs as a function with the parameters `module`, `exports` and `require`. Only `var` and `function`
 * can redeclare one, and only if the file does not need it.
 */
function shadowsModuleParameter(tokens: readonly Token[], i: number): boolean {
  if (!tokens[i]?.isTopLevelName || tokens[i].isType) return false;
  if (!/^(?:var|function)$/.test(at(tokens, i - 1))) return true;
  const needs = { require: 'import', exports: 'export' }[at(tokens, i)];
  return tokens.some(
    ({ text, depth }, position) => text === needs && depth === 0 && at(tokens, position + 1) !== 'type',
  );
}

const gap = String.raw`(?:\s|/\*(?:[^*]|\*(?!/))*\*/|//[^\n]*\n)`;
// The lookahead stops the lookbehind from rescanning every run of spaces.
const namespaceHeader = new RegExp(
  String.raw`(?=export|namespace|module)(?<![\w$.]|\bdeclare\s+)(?:export\s+)?(?:namespace|module)[ \t]+[\p{ID_Continue}$]+(?:\s*\.\s*[\p{ID_Continue}$]+)*${gap}*\{`,
  'gu',
);

/**
 * Turns each `namespace` into a plain block, preserving lines and columns. Sucrase reads a namespace as a
 * type, so it silently drops the values in it or rejects them as invalid.
 */
const withNamespacesAsBlocks = (code: string): string =>
  code.replaceAll(namespaceHeader, (text) => `;${text.slice(1, -1).replaceAll(/[^\r\n]/g, ' ')}{`);

/** Locates the namespaces that contain values. `tokens` must come from `withNamespacesAsBlocks(code)`. */
function findValueNamespaces(code: string, tokens: readonly Token[]): { start: number; end: number }[] {
  return [...code.matchAll(namespaceHeader)].flatMap(({ index: start, 0: text }) => {
    const open = tokens.findIndex((token) => token.start === start + text.length - 1 && token.text === '{');
    return open >= 0 && containsValues(tokens.slice(open)) ? [{ start, end: start + text.search(/\s/) }] : [];
  });
}

function containsValues(block: readonly Token[]): boolean {
  let depth = 0;
  for (const { text, isType } of block) {
    if (text === '{') depth += 1;
    else if (text === '}') depth -= 1;
    else if (!isType && text !== ';') return true;
    if (depth === 0) break;
  }
  return false;
}
