import { overwrite, tokenize } from './tokens.ts';

/**
 * Turns `async <T>(x) => …` into `async (   x) => …`. Sucrase does not recognise the first form as a
 * function, and would mistake its `x` for an import or export of that name.
 */
export function withPlainArrows(source: string): string {
  if (!/\basync\s*</.test(source)) return source;
  const tokens = tokenize(source);
  let code = source;
  for (const [index, { text, start, isType }] of tokens.entries()) {
    const before = tokens[index - 1];
    if (text !== '<' || !isType || before?.text !== 'async' || before.isType) continue;
    const bracket = tokens.slice(index).find((token) => !token.isType);
    if (bracket?.text !== '(') continue;
    code = overwrite(code, start, `(${source.slice(start + 1, bracket.start + 1).replaceAll(/./g, ' ')}`);
  }
  return code;
}
