import { insertAll, tokenize, type Insertion } from './tokens.ts';

const modifier = /^(?:public|protected|private|readonly|override)$/;

/**
 * Declares a constructor's parameter properties at the start of their class, on the line of its brace. TypeScript
 * creates them before the other fields, and Sucrase after them, which changes the order of an object's keys.
 */
export function declareParameterProperties(typescript: string): string {
  const tokens = /\bconstructor\b/.test(typescript) ? tokenize(typescript) : [];
  /** The indices of the open brackets. */
  const open: number[] = [];
  const fields: Insertion[] = [];
  for (const [index, { text, isType, isName }] of tokens.entries()) {
    if (/^(?:[([{]|\$\{)$/.test(text)) open.push(index);
    else if (/^[)\]}]$/.test(text)) open.pop();
    if (isType || !isName || !modifier.test(tokens[index - 1]?.text ?? '')) continue;
    const [body = 0, parameters = 0] = open.slice(-2);
    if (tokens[parameters]?.text !== '(' || tokens[parameters - 1]?.text !== 'constructor') continue;
    fields.push({ offset: tokens[body]?.end ?? 0, text: `${text};` });
  }
  return insertAll(typescript, fields);
}
