import { wordsOf } from './words';

export interface Hit {
  id: string;
  /** Any number is fine until stage 3. */
  score: number;
}

/** The statistics that BM25 needs (stage 3). */
export interface Stats {
  /** The number of documents. */
  docs: number;
  /** Their total length in words. */
  length: number;
  /** For each requested word, the number of documents that contain it. */
  counts: Record<string, number>;
}

/** One version of a document. */
interface Doc {
  id: string;
  words: string[];
}

interface Term {
  words: string[];
  isExcluded: boolean;
}

/** BM25's term-frequency saturation and length normalisation. */
const K1 = 1.2;
const B = 0.75;

const parse = (query: string): Term[][] =>
  query.split(' OR ').map((alternative) =>
    (alternative.match(/-?"[^"]*"|\S+/g) ?? []).map((term) => ({
      words: wordsOf(term),
      isExcluded: term.startsWith('-'),
    })),
  );

const includedWords = (terms: Term[]): string[] =>
  terms.flatMap(({ words, isExcluded }) => (isExcluded ? [] : words));

export const queryWords = (query: string): string[] => [...new Set(includedWords(parse(query).flat()))];

export const byRank = (a: Hit, b: Hit): number => b.score - a.score || a.id.localeCompare(b.id);

export class Index {
  /** The current version of each document, by ID. */
  readonly #docs = new Map<string, Doc>();
  /** The inverted index: for each word, the documents that contain it and its positions in each. */
  readonly #postings = new Map<string, Map<Doc, number[]>>();
  #totalLength = 0;

  add(id: string, text: string): void {
    this.remove(id);
    const doc: Doc = { id, words: wordsOf(text) };
    this.#docs.set(id, doc);
    this.#totalLength += doc.words.length;
    for (const [position, word] of doc.words.entries()) {
      const postings = this.#postings.get(word) ?? new Map<Doc, number[]>();
      const positions = postings.get(doc) ?? [];
      positions.push(position);
      postings.set(doc, positions);
      this.#postings.set(word, postings);
    }
  }

  /** The `k` best hits, best first. */
  search(query: string, k: number, stats = this.stats(queryWords(query))): Hit[] {
    const matches = parse(query).flatMap((terms) =>
      this.#liveDocs(includedWords(terms)[0] ?? '').filter((doc) =>
        terms.every(({ words, isExcluded }) => this.#hasPhrase(doc, words) !== isExcluded),
      ),
    );
    const score = (doc: Doc) =>
      queryWords(query).reduce((sum, word) => sum + this.#bm25(doc, word, stats), 0);
    return [...new Set(matches)]
      .map((doc) => ({ id: doc.id, score: score(doc) }))
      .sort(byRank)
      .slice(0, k);
  }

  stats(words: readonly string[]): Stats {
    const counts = Object.fromEntries(words.map((word) => [word, this.#liveDocs(word).length]));
    return { docs: this.#docs.size, length: this.#totalLength, counts };
  }

  remove(id: string): boolean {
    this.#totalLength -= this.#docs.get(id)?.words.length ?? 0;
    return this.#docs.delete(id);
  }

  merge(): Promise<void> {
    for (const postings of this.#postings.values())
      for (const doc of postings.keys()) if (!this.#isLive(doc)) postings.delete(doc);
    return Promise.resolve();
  }

  /** The number of stored postings, including those of removed documents. */
  postingCount(): number {
    let count = 0;
    for (const postings of this.#postings.values()) count += postings.size;
    return count;
  }

  #isLive(doc: Doc): boolean {
    return this.#docs.get(doc.id) === doc;
  }

  #liveDocs(word: string): Doc[] {
    return [...(this.#postings.get(word)?.keys() ?? [])].filter((doc) => this.#isLive(doc));
  }

  #positions(doc: Doc, word: string): number[] {
    return this.#postings.get(word)?.get(doc) ?? [];
  }

  #hasPhrase(doc: Doc, words: string[]): boolean {
    return this.#positions(doc, words[0] ?? '').some((start) =>
      words.every((word, i) => doc.words[start + i] === word),
    );
  }

  #bm25(doc: Doc, word: string, { docs, length, counts }: Stats): number {
    const termFrequency = this.#positions(doc, word).length;
    const docFrequency = counts[word] ?? 0;
    const idf = Math.log(1 + (docs - docFrequency + 0.5) / (docFrequency + 0.5));
    const meanLength = length / docs;
    const lengthNorm = 1 - B + (B * doc.words.length) / meanLength;
    return (idf * termFrequency * (K1 + 1)) / (termFrequency + K1 * lengthNorm);
  }
}
