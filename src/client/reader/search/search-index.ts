import MiniSearch from 'minisearch';
import type { SearchRecord } from '../../../domain/search-record.ts';

/** A page that was found: its record, or that of the section which answers best. */
export interface SearchResult extends SearchRecord {
  excerpt: Excerpt;
}

export interface SearchIndex {
  /** All pages that answer `query`, best first, each once. */
  find(query: string): SearchResult[];
}

/** Where the words stand counts: a page that is named like the query answers it, one that mentions it may. */
const boost = { name: 8, section: 3, also: 4, text: 1 };
/** A term's sentence is the shorter answer, and the lesson that teaches it the better one. */
const kindWeights = { Lesson: 1, Kata: 0.9, Glossary: 0.2 };

/** Reads `records`, a few at a time, so that typing goes on meanwhile. */
export async function createSearchIndex(records: readonly SearchRecord[]): Promise<SearchIndex> {
  const index = new MiniSearch<SearchRecord>({
    idField: 'url',
    fields: Object.keys(boost),
    tokenize,
    processTerm: stem,
    searchOptions: {
      boost,
      boostDocument: (url) => kindWeights[byUrl.get(url as string)?.kind ?? 'Lesson'],
      prefix: (term) => term.length > 2,
      fuzzy: (term) => (term.length > 6 ? 2 : term.length > 4 && 1),
      weights: { prefix: 0.3, fuzzy: 0.15 },
    },
  });
  const byUrl = new Map(records.map((record) => [record.url, record]));
  await index.addAllAsync(records, { chunkSize: 50 });
  return {
    find(query) {
      const all = index.search(query, { combineWith: 'AND' });
      const phrase = phraseOf(query);
      const hits = (all.length > 0 ? all : index.search(query)).flatMap(({ id, score, match }) => {
        const record = byUrl.get(id as string);
        if (!record) return [];
        return [{ record, match, score: containsPhrase(record, phrase) ? score * 2 : score }];
      });
      const pages = new Map<string, SearchResult>();
      for (const { record, match } of hits.toSorted((a, b) => b.score - a.score)) {
        const page = pageOf(record);
        if (!pages.has(page)) {
          pages.set(page, { ...record, excerpt: excerptOf(record.text, Object.keys(match)) });
        }
      }
      return [...pages.values()];
    },
  };
}

/** Sections of a lesson are one page; each term of the glossary stands for itself. */
const pageOf = ({ kind, url }: SearchRecord): string => (kind === 'Glossary' ? url : url.replace(/#.*/, ''));

/** What finds the words of a query side by side, in whatever way they are joined; undefined for a single word. */
function phraseOf(query: string): RegExp | undefined {
  const words = tokenize(query).map((word) => word.replaceAll(/[+.]/g, String.raw`\$&`));
  return words.length > 1 ? new RegExp(words.join('[^\\p{L}\\p{N}]+'), 'iu') : undefined;
}

const containsPhrase = ({ name, section = '', also = '', text }: SearchRecord, phrase: RegExp | undefined): boolean =>
  phrase?.test([name, section, also, text].join('\n')) ?? false;

/** A piece of a text around what was found: words that match are marked. */
type Excerpt = { text: string; isMatch: boolean }[];

const maxWords = 22;
const leadingWords = 6;

/** The part of `text` with the most different words of `stems`, cut at whole words. */
function excerptOf(text: string, stems: readonly string[]): Excerpt {
  const wanted = new Set(stems);
  const words = text.split(' ');
  const matches = words.map((word) =>
    tokenize(word)
      .map(stem)
      .find((found) => found && wanted.has(found)),
  );
  let from = 0;
  let bestCount = 0;
  for (const [at, match] of matches.entries()) {
    if (!match) continue;
    const start = Math.max(0, at - leadingWords);
    const distinct = new Set(matches.slice(start, start + maxWords).filter(Boolean)).size;
    if (distinct > bestCount) [from, bestCount] = [start, distinct];
  }
  const excerptWords = words.slice(from, from + maxWords);
  const pieces = excerptWords.map((word, index) => ({ text: word, isMatch: Boolean(matches[from + index]) }));
  const open = from > 0 ? [{ text: '…', isMatch: false }] : [];
  const close = from + maxWords < words.length ? [{ text: '…', isMatch: false }] : [];
  return [...open, ...pieces, ...close];
}

/** Words that a question has around what it asks for. */
const stopWords = new Set(
  'a an and are as at be by can do does for from how i in is it of on or should that the to use vs versus what when which who why with'.split(
    ' ',
  ),
);

/** The words of a text as people type them: `N + 1`, `Amdahl’s` and `read-your-writes` are one, one and three. */
const tokenize = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/(?<=\b\p{L}) \+ (?=\d)/gu, '+')
    .match(/[\p{L}\p{N}]+(?:[+.'’&/][\p{L}\p{N}]+)*\+*/gu) ?? [];

/** A word as the index keeps it: in lower case and without the endings that questions and texts differ in; none if it asks for nothing. */
function stem(word: string): string | null {
  const lower = word.toLowerCase().replace(/['’]s?$|['’]/g, '');
  if (stopWords.has(lower)) return null;
  if (lower.length < 5) return lower.replace(/(?<=\w{2}[^s])s$/, '');
  return lower
    .replace(/ies$/, 'y')
    .replace(/(?<=[sxz]|ch|sh)es$|(?<=[^su])s$/, '')
    .replace(/(?<=\w{3})(ing|ed|er)$/, '')
    .replace(/e$/, '');
}
