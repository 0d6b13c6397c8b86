import { createHash } from 'node:crypto';

/** As many words in a row as no sentence of ours may share with the documents. */
export const runLength = 10;

/** Bytes kept of a hash: among a million runs, one is taken for another by chance once in ten thousand courses. */
const hashBytes = 6;

/** A text's words as they are compared: letters and digits alone, in lower case, without mark-up. */
export function wordsOf(text: string): string[] {
  const plain = text
    .replace(/\]\([^)]*\)/g, ' ')
    .replace(/<[^>]*>/g, ' ')
    .toLowerCase();
  return plain.replace(/[’']/g, '').match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** The hashes of all runs of words in the documents, sorted, one after the other: they tell a run, and no text. */
export function indexRuns(documents: readonly string[]): Buffer {
  const hashes = new Set(documents.flatMap((text) => runsOf(wordsOf(text)).map(({ hash }) => hash)));
  return Buffer.from([...hashes].sort().join(''), 'hex');
}

/** The runs of words that a text shares with the documents of an index, as they stand in it; neighbours as one. */
export function sharedRuns(text: string, index: Buffer): string[] {
  const known = new Set<string>();
  const hex = index.toString('hex');
  for (let at = 0; at < hex.length; at += hashBytes * 2) known.add(hex.slice(at, at + hashBytes * 2));
  return mergeRuns(
    wordsOf(text),
    runsOf(wordsOf(text)).flatMap(({ hash, at }) => (known.has(hash) ? [at] : [])),
  );
}

function runsOf(words: readonly string[]): { hash: string; at: number }[] {
  return words.slice(runLength - 1).map((_, at) => {
    const run = words.slice(at, at + runLength).join(' ');
    return {
      hash: createHash('sha256')
        .update(run)
        .digest('hex')
        .slice(0, hashBytes * 2),
      at,
    };
  });
}

function mergeRuns(words: readonly string[], starts: readonly number[]): string[] {
  const ends = starts.filter((at) => !starts.includes(at + 1));
  const beginnings = starts.filter((at) => !starts.includes(at - 1));
  return beginnings.map((from, index) => words.slice(from, (ends[index] as number) + runLength).join(' '));
}
