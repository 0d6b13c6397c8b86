/** Markdown as MDX that says the same: in MDX, `<` begins a tag and `{` an expression. Code stays as it is. */
export const markdownToMdx = (markdown: string): string =>
  markdown
    .replace(/<!--[\s\S]*?-->/g, '')
    // The page has the kata's title.
    .replace(/^\s*# .*\n/, '')
    .split(/(^```[\s\S]*?^```|`[^`\n]+`)/m)
    .map((piece, index) => (index % 2 === 1 ? piece : escapeProse(piece)))
    .join('')
    .trim();

/** Headings of a brief begin with `###`: those above it are the stages. */
const escapeProse = (prose: string): string =>
  prose
    .replace(/<(https?:[^>\s]+)>/g, '[$1]($1)')
    .replace(/[<{]/g, '\\$&')
    .replace(/^##? /gm, '### ');
