/** Term-frequency saturation: the higher it is, the more each repeat of a word adds. This is Lucene's default. */
const K1 = 1.2;
/** Length normalisation, from 0 (length is ignored) to 1 (full normalisation). This is Lucene's default. */
const B = 0.75;

/** The weight of a word that occurs in `docFrequency` of `docCount` documents. Rare words weigh more. */
export function inverseDocFrequency(docFrequency: number, docCount: number): number {
  // Adding 0.5 smooths the ratio, and adding 1 keeps the weight of a very common word positive.
  return Math.log(1 + (docCount - docFrequency + 0.5) / (docFrequency + 0.5));
}

/** One word's contribution to a document's Okapi BM25 score. */
export function bm25(idf: number, termFrequency: number, docLength: number, meanLength: number): number {
  const lengthNorm = 1 - B + (B * docLength) / meanLength;
  return (idf * termFrequency * (K1 + 1)) / (termFrequency + K1 * lengthNorm);
}
