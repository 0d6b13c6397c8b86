import { withoutFrontMatter } from '../files/front-matter.ts';

/** A piece of a lesson or brief: what stands before its first `##`, or a section. */
export interface PlainSection {
  heading?: string;
  text: string;
}

/** What an MDX text says, without code, quizzes, pictures and marks, cut at its headings. */
export function plainSections(mdx: string): PlainSection[] {
  const prose = withoutFrontMatter(mdx)
    .replace(/^```[\s\S]*?^```$/gm, '')
    .replace(/<Quiz>[\s\S]*?<\/Quiz>/g, '')
    .replace(/^(import|export) [\s\S]*?;$/gm, '');
  return prose.split(/^## /m).map((piece, index) => {
    if (index === 0) return { text: plain(piece) };
    const [heading = '', ...lines] = piece.split('\n');
    return { heading: plain(heading), text: plain(lines.join('\n')) };
  });
}

/** Tags span lines, and their attributes may hold `>` in quotes or braces: lists of objects go three deep. */
const tag = /<\/?[A-Za-z](?:"[^"]*"|'[^']*'|\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}|[^>"'{])*>/g;

const plain = (markdown: string): string =>
  markdown
    .replace(tag, '')
    .replace(/\{\/\*[\s\S]*?\*\/\}/g, '')
    .replace(/\{'([^']*)'\}/g, '$1')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/^(#+|[-*]|\d+\.|>) /gm, '')
    .replace(/^\|[-|: ]+\|$/gm, '')
    .replace(/[*`|\\]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu, ' ')
    .replace(/\s+([.,;:!?)])/g, '$1')
    .replace(/\s+/g, ' ')
    .trim();
