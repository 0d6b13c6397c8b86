import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import type { SearchRecord } from '../../../domain/site/search-record.ts';

/** The record of a matching page, or of its best section. */
export interface SearchResult extends SearchRecord {
  excerpt: () => Excerpt;
}

export interface Searcher {
  /** The matching pages, best first, without duplicates. */
  find(query: string): SearchResult[];
}

type IndexedWord = { term: string | null; count: number };

/** A match in a title or keyword counts for more than a mention in the text. */
const boost = { name: 8, keywords: 8, section: 3, also: 4, text: 1 };
/** The lesson that teaches a term ranks above the term's glossary entry. */
const kindWeights = { Lesson: 1, Kata: 0.9, Challenge: 0.7, Glossary: 0.2 };

/** Indexes `records` in chunks, so that typing stays responsive. */
export async function createSearcher(records: readonly SearchRecord[]): Promise<Searcher> {
  const words = new Map<string, IndexedWord>();
  const index: MiniSearch<SearchRecord> = new MiniSearch({
    idField: 'url',
    fields: Object.keys(boost),
    tokenize,
    processTerm: (word) => {
      const entry = words.get(word.toLowerCase()) ?? { term: stem(word), count: 0 };
      words.set(word.toLowerCase(), entry);
      entry.count += 1;
      return entry.term;
    },
    searchOptions: {
      processTerm: stem,
      boost,
      boostDocument: (url) => kindWeights[byUrl.get(url as string)?.kind ?? 'Lesson'],
      // A short, common word is complete: `log` does not find `login`, but `replica` finds `replication`.
      prefix: (term) => term.length > 6 || (term.length > 2 && isRare(term)),
      weights: { prefix: 0.3, fuzzy: 0 },
    },
  });
  const isRare = (term: string): boolean =>
    index.search(term, { prefix: false, processTerm: String }).length < 5;
  const byUrl = new Map(records.map((record) => [record.url, record]));
  await index.addAllAsync(records, { chunkSize: 50 });
  const vocabulary = SearchableMap.from(words) as SearchableMap<IndexedWord>;
  // Only a word that finds nothing is a misspelling, so `shard` never finds `share`.
  const correct = (word: string): string =>
    stem(word) === null || index.search(word).length > 0 ? word : nearestWord(word.toLowerCase(), vocabulary);
  return {
    find(typed) {
      const query = tokenize(typed).map(correct).join(' ');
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
          pages.set(page, { ...record, excerpt: () => excerptOf(record.text, Object.keys(match)) });
        }
      }
      return [...pages.values()];
    },
  };
}

/** The word that needs the fewest edits, or the most frequent of several. Swapped letters count as half an edit. */
function nearestWord(typed: string, vocabulary: SearchableMap<IndexedWord>): string {
  const letters = (word: string): string => word.split('').sort().join('');
  const maxEdits = typed.length > 6 ? 2 : typed.length > 4 ? 1 : 0.5;
  const candidates = [...vocabulary.fuzzyGet(typed, 2)].flatMap(([word, [{ count }, distance]]) => {
    const edits = letters(word) === letters(typed) ? 0.5 : distance;
    return edits <= maxEdits ? [{ word, count, edits }] : [];
  });
  return (
    candidates.sort((one, other) => one.edits - other.edits || other.count - one.count)[0]?.word ?? typed
  );
}

/** All sections of a lesson count as one page; each glossary term counts as its own. */
const pageOf = ({ kind, url }: SearchRecord): string => (kind === 'Glossary' ? url : url.replace(/#.*/, ''));

/** Matches the query's words in sequence, with any separators. Undefined for a single word. */
function phraseOf(query: string): RegExp | undefined {
  const words = tokenize(query).map((word) => word.replaceAll(/[+.]/g, String.raw`\$&`));
  return words.length > 1 ? new RegExp(words.join('[^\\p{L}\\p{N}]+'), 'iu') : undefined;
}

const containsPhrase = (
  { name, section = '', keywords = '', also = '', text }: SearchRecord,
  phrase: RegExp | undefined,
): boolean => phrase?.test([name, section, keywords, also, text].join('\n')) ?? false;

/** The words around a match. */
type Excerpt = { text: string; isMatch: boolean }[];

const maxWords = 22;
const leadingWords = 6;

/** The run of words in `text` that contains the most distinct `stems`. */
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
    if (distinct > bestCount) {
      from = start;
      bestCount = distinct;
    }
  }
  const excerptWords = words.slice(from, from + maxWords);
  const pieces = excerptWords.map((word, index) => ({ text: word, isMatch: Boolean(matches[from + index]) }));
  const open = from > 0 ? [{ text: '…', isMatch: false }] : [];
  const close = from + maxWords < words.length ? [{ text: '…', isMatch: false }] : [];
  return [...open, ...pieces, ...close];
}

const stopWords = new Set(
  'a an and are as at be by can do does for from how i in is it of on or should that the to use vs versus what when which who why with'.split(
    ' ',
  ),
);

/** Splits text into words: `N + 1` and `Amdahl’s` are one word each, and `read-your-writes` is three. */
const tokenize = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/(?<=\b\p{L}) \+ (?=\d)/gu, '+')
    .match(/[\p{L}\p{N}]+(?:[+.'’&/][\p{L}\p{N}]+)*\+*/gu) ?? [];

/**
 * Lower-cases a word and strips its inflection. As in Porter's stemmer, one short syllable keeps its `e`, so that
 * `plane` is not `plan`. `-er` stays, so that `container` is not `contain`. Null for a stop word.
 */
function stem(word: string): string | null {
  const lower = word.toLowerCase().replace(/['’]s?$|['’]/g, '');
  if (stopWords.has(lower)) return null;
  const singular = lower.replace(/(?<=\w{2})ie[sd]$/, 'y').replace(/(?<=ss|x)es$|(?<=\w{2}[^su])s$/, '');
  return singular
    .replace(/(?<=\w[aeiou])([bdgmnprt])\1(ing|ed)$/, '$1')
    .replace(/(e?ing|(?<!e)ed)$(?<=[aeiouy].*(?:ing|ed))/, 'e')
    .replace(/e$(?<=\w{4})(?<!^[^aeiou]*[aeiou][^aeiouwxy]e)/, '')
    .replace(/(?<=\w{3})iz/, 'is')
    .replace(/ability$/, 'abl')
    .replace(/(?<=\w{4})ency?$/, 'ent');
}
