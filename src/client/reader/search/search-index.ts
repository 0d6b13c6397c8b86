import MiniSearch from 'minisearch';
import type { SearchRecord } from '../../../domain/search-record.ts';
import { excerptOf, type Excerpt } from './excerpt.ts';
import { stem, tokenize } from './words.ts';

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
