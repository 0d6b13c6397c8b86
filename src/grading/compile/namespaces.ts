import type { Token } from './tokens.ts';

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
export const withNamespacesAsBlocks = (code: string): string =>
  code.replaceAll(namespaceHeader, (text) => `;${text.slice(1, -1).replaceAll(/[^\r\n]/g, ' ')}{`);

/** Locates the namespaces that contain values. `tokens` must come from `withNamespacesAsBlocks(code)`. */
export function findValueNamespaces(
  code: string,
  tokens: readonly Token[],
): { start: number; end: number }[] {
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
