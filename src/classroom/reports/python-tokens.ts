const keywords =
  `False None True and as assert async await break class continue def del elif else except finally for from
   global if import in is lambda nonlocal not or pass raise return try while with yield`.split(/\s+/);

/** A string may be unclosed, so that no quote makes the search start again. */
const lexeme =
  /#[^\r\n]*|(?<text>[bfrtu]{0,2}(?<quote>"""|'''|"|')(?:\\[^]|[^])*?(?:\k<quote>|$))|[\p{L}\p{N}_]+|\S/giu;

/** The kind of each token, as a number, without comments and docstrings. All names are alike, as are all strings. */
export function readPythonTokens(source: string): { kind: number; line: number }[] {
  const tokens: { kind: number; line: number }[] = [];
  let line = 1;
  let seen = 0;
  for (const { 0: token, index, groups } of source.matchAll(lexeme)) {
    for (; seen < index; seen += 1) if (source[seen] === '\n') line += 1;
    if (token.startsWith('#') || groups?.['quote']?.length === 3) continue;
    const symbol = groups?.['text'] ? '"' : /^[\p{L}\p{N}_]/u.test(token) ? 'a' : token;
    tokens.push({
      kind: keywords.includes(token) ? -1 - keywords.indexOf(token) : symbol.charCodeAt(0),
      line,
    });
  }
  return tokens;
}
