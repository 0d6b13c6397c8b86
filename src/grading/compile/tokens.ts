import { parse } from 'sucrase/dist/parser/index.js';
import { isTopLevelDeclaration } from 'sucrase/dist/parser/tokenizer/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

/** A word or sign of TypeScript, as the transform reads it. */
export interface Token {
  text: string;
  /** How many characters of the file stand before it. */
  start: number;
  end: number;
  /** How many blocks and functions are open. */
  depth: number;
  isInFunction: boolean;
  /** Whether the transform takes it away. */
  isType: boolean;
  /** Whether it is a reserved word that is used as one, and not as the name of a property. */
  isKeyword: boolean;
  /** Whether it names something, as a key or a variable does. */
  isName: boolean;
  /** Whether it declares a variable, function or class of the file itself. */
  isTopLevelName: boolean;
}

/** The tokens of a file; none if it cannot be read, and the transform says why. */
export function tokenize(code: string, language: 'typescript' | 'javascript' = 'typescript'): Token[] {
  try {
    return toTokens(code, parse(code, false, language === 'typescript', false));
  } catch {
    return [];
  }
}

function toTokens(code: string, { tokens, scopes }: ReturnType<typeof parse>): Token[] {
  const inFunction = new Uint8Array(tokens.length);
  // The last scope is the file.
  for (const { isFunctionScope, startTokenIndex, endTokenIndex } of scopes.slice(0, -1))
    if (isFunctionScope) inFunction.fill(1, startTokenIndex, endTokenIndex);
  return tokens.map((token, index) => ({
    // The text of a template may look like any word or sign.
    text: token.type === TokenType.template ? '' : code.slice(token.start, token.end),
    start: token.start,
    end: token.end,
    depth: token.scopeDepth,
    isInFunction: inFunction[index] === 1,
    isType: token.isType,
    isKeyword: (token.type & TokenType.IS_KEYWORD) !== 0,
    isName: token.identifierRole !== null,
    isTopLevelName: isTopLevelDeclaration(token),
  }));
}

/** Writes `text` over as many characters from `start` on: lines and columns stay. */
export const overwrite = (code: string, start: number, text: string): string =>
  code.slice(0, start) + text + code.slice(start + text.length);
