import { withoutFrontMatter } from '../../../loaders/files/front-matter.ts';

/** What a lesson holds. */
export interface LessonMetrics {
  /** Words of running text: without code, quiz, headings and captions. */
  words: number;
  /** Programs that run in the page. */
  snippets: number;
  /** Questions of the quiz. */
  questions: number;
  /** Interactive pictures, by name, once each. */
  widgets: string[];
}

/** Measures the text of a lesson's MDX file, front matter included. */
export function measure(mdx: string): LessonMetrics {
  const text = withoutFrontMatter(mdx);
  const prose = text.replace(/^```[\s\S]*?^```$/gm, '').replace(/<Quiz>[\s\S]*?<\/Quiz>/g, '');
  return {
    words: countWords(prose),
    snippets: count(text, /<Runnable\b/g),
    questions: count(text, /<Question\b/g),
    widgets: [...new Set(islands(text))],
  };
}

const count = (text: string, pattern: RegExp): number => [...text.matchAll(pattern)].length;

/** The names of the components that come to life in the page: those with a `client:` directive. */
const islands = (text: string): string[] =>
  [...text.matchAll(/<([A-Z]\w*)\b[^>]*\sclient:/g)].map(([, name = '']) => name);

function countWords(prose: string): number {
  const plain = prose
    .replace(/^(import|export) .*$/gm, '')
    .replace(/^#+ .*$/gm, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\]\([^)]*\)/g, ' ');
  return plain.match(/[\p{L}\p{N}][\p{L}\p{N}’'.,-]*/gu)?.length ?? 0;
}
