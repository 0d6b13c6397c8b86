import { tokenize, type Token } from './tokens.ts';

interface Insertion {
  offset: number;
  text: string;
}

/**
 * Makes each loop report its line in every iteration: `while (a)` becomes `while (tag(7),a)`, where `tag` returns true.
 * A `for…of` or `for…in` loop has no condition, so it reports only if its body is a block.
 */
export function tagLoops(source: string, tag: string): string {
  const tokens = tokenize(source).filter(({ isType }) => !isType);
  const insertions = tokens.flatMap(({ text, isKeyword, start }, index) => {
    if (!isKeyword || (text !== 'while' && text !== 'for')) return [];
    const line = source.slice(0, start).split('\n').length;
    return insertionFor(tokens.slice(index), `${tag}(${line})`) ?? [];
  });
  let code = source;
  for (const { offset, text } of insertions.toSorted((a, b) => b.offset - a.offset))
    code = code.slice(0, offset) + text + code.slice(offset);
  return code;
}

/** Where the loop that starts at the first token makes `call`. */
function insertionFor(tokens: readonly Token[], call: string): Insertion | undefined {
  const isWhile = tokens[0]?.text === 'while';
  let depth = 0;
  for (const [index, { text, end }] of tokens.entries()) {
    const next = tokens[index + 1];
    if (['(', '{', '${'].includes(text)) depth += 1;
    if ([')', '}'].includes(text)) depth -= 1;
    const startsCondition = depth === 1 && (isWhile || text === ';');
    if (startsCondition) return { offset: end, text: next?.text === ';' ? call : `${call},` };
    const endsHeader = depth === 0 && text === ')';
    if (endsHeader) return next?.text === '{' ? { offset: next.end, text: `${call};` } : undefined;
  }
  return undefined;
}
