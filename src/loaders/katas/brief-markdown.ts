import type { Kata } from '../../domain/kata/kata.ts';

const code = /(^```[\s\S]*?^```$|`[^`\n]+`)/m;

/** A kata's brief as plain Markdown: its stages are headings, and links lead to the site at `site`, if that is known. */
export function briefMarkdown(
  mdx: string,
  { stages }: Pick<Kata, 'stages'>,
  site: string | undefined,
): string {
  const heading = (id: string): string => {
    const index = stages.findIndex((stage) => stage.id === id);
    return `## ${String(index + 1)}. ${stages[index]?.title ?? id}`;
  };
  const prose = (text: string): string =>
    text
      .replace(/^(import|export) .*;\n/gm, '')
      .replace(/\{\/\*[\s\S]*?\*\/\}\n?/g, '')
      .replace(/<Stage id="([^"]+)">/g, (_tag, id: string) => heading(id))
      .replace(/<\/?[A-Za-z](?:"[^"]*"|[^>"])*>/g, '')
      .replace(/\[([^\]]*)\]\((\/[^)]*)\)/g, (_link, words: string, path: string) =>
        site ? `[${words}](${new URL(path, site).href})` : words,
      );
  // Every other piece is code, which stays as it is.
  return mdx
    .split(code)
    .map((piece, index) => (index % 2 === 0 ? prose(piece) : piece))
    .join('')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
}
