/** One statement, without its leading comments and its semicolon. `start` is its offset in the script. */
export interface Statement {
  text: string;
  start: number;
  /** The lines of data after `COPY … FROM STDIN;`. */
  input?: string;
}

/** An unterminated string takes the rest of the script, so that PostgreSQL reports it. */
const token =
  /--.*|\/\*|[eE]'(?:[^'\\]|\\[^]|'')*'?|'[^']*'?|"[^"]*"?|(\$(?:[\p{L}_][\p{L}\d_]*)?\$)[^]*?(?:\1|$)|::|[:$]?[\p{L}\d_][\p{L}\d_$]*|\S/gu;

/** The words, strings and punctuation of a script, without its comments. */
function* tokensOf(script: string, from = 0): Generator<Statement> {
  const pattern = new RegExp(token);
  pattern.lastIndex = from;
  for (let match; (match = pattern.exec(script));) {
    if (match[0] === '/*') {
      const end = endOfComment(script, match.index);
      pattern.lastIndex = end ?? script.length;
      if (end === undefined) yield { text: script.slice(match.index), start: match.index };
    } else if (!match[0].startsWith('--')) yield { text: match[0], start: match.index };
  }
}

/** Block comments nest. */
function endOfComment(script: string, start: number): number | undefined {
  let depth = 0;
  for (const { 0: mark, index } of script.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += mark === '/*' ? 1 : -1;
    if (depth === 0) return start + index + 2;
  }
  return undefined;
}

/** The tokens of a statement, in lower case. */
export const wordsOf = (statement: string): string[] =>
  Array.from(tokensOf(statement), ({ text }) => text.toLowerCase());

/** Splits a script as psql does: at semicolons outside strings, comments, parentheses and `BEGIN ATOMIC … END`. */
export function splitStatements(script: string): Statement[] {
  const statements: Statement[] = [];
  let sql = script;
  let offset = 0;
  while (offset < sql.length) {
    const { statement, end } = readStatement(sql, offset);
    offset = end;
    if (!statement) continue;
    statements.push(statement);
    const data = readsInput(statement.text) ? copyData.exec(sql.slice(end)) : null;
    if (!data) continue;
    const [whole, restOfLine = '', input = ''] = data;
    statement.input = input;
    // The data is not SQL. Spaces in its place keep the offsets of later statements.
    sql = sql.slice(0, end) + restOfLine.padEnd(whole.length) + sql.slice(end + whole.length);
  }
  return statements;
}

/** The data of `COPY` starts on the next line, and ends before a line with only `\.`. */
const copyData = /^([^\n]*\n)((?:[^\n]*\n)*?)[ \t]*\\\.[ \t]*(?=\r?\n|$)/;

const readsInput = (text: string): boolean => /^copy .* from stdin\b/s.test(wordsOf(text).join(' '));

/** The statement that starts at or after `from`, unless it is empty, and the offset after its semicolon. */
function readStatement(script: string, from: number): { statement: Statement | undefined; end: number } {
  let statement: Statement | undefined;
  let parentheses = 0;
  let blocks = 0;
  let previous = '';
  for (const { text, start } of tokensOf(script, from)) {
    const word = text.toLowerCase();
    if (word === '(' || word === ')') parentheses += word === '(' ? 1 : -1;
    else if ((previous === 'begin' && word === 'atomic') || (blocks > 0 && word === 'case')) blocks += 1;
    else if (blocks > 0 && word === 'end') blocks -= 1;
    previous = word;
    if (word === ';' && parentheses <= 0 && blocks === 0) return { statement, end: start + 1 };
    statement ??= { text, start };
    statement.text = script.slice(statement.start, start + text.length);
  }
  return { statement, end: script.length };
}

/** The statement that an `EXPLAIN` explains. Any other statement is returned as it is. */
export function withoutExplain(statement: string): string {
  const words = wordsOf(statement);
  if (words[0] !== 'explain') return statement;
  const hasOptions = words[1] === '(' && !['select', 'with', 'table', 'values', '('].includes(words[2] ?? '');
  const first = hasOptions
    ? words.indexOf(')') + 1
    : words.findIndex((word) => !['explain', 'analyze', 'analyse', 'verbose'].includes(word));
  return statement.slice([...tokensOf(statement)][first]?.start);
}

/** The text of the `--` lines directly above the statement at `start`. */
export function commentAbove(script: string, start: number): string {
  const lines = script.slice(0, start).split('\n').slice(0, -1);
  const lastOther = lines.findLastIndex((line) => !line.startsWith('--'));
  const comment = lines.slice(lastOther + 1).map((line) => line.slice(2).trim());
  return comment.join(' ');
}

/** Replaces each parameter (`:name` or `$1`) that has a value, except in strings and comments. */
export const bindParameters = (script: string, values: ReadonlyMap<string, string>): string =>
  [...tokensOf(script)].reduceRight(
    (bound, { text, start }) =>
      values.has(text) ? bound.slice(0, start) + values.get(text) + bound.slice(start + text.length) : bound,
    script,
  );

/** The 1-based line and column of an offset. */
export function positionAt(script: string, offset: number): { line: number; column: number } {
  const lines = script.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}
