/** The fingerprints of one submission, without those of what was given. */
export interface Fingerprints {
  /** Names the submission among those of its kata. */
  id: string;
  hashes: readonly number[];
}

/** Two submissions, and the share of the shorter one’s fingerprints that are in the other too. */
export interface SimilarPair {
  ids: [string, string];
  share: number;
}

/** What is alike in a class: a reason to look, and no verdict. */
export interface Similarity {
  /** Submissions that differ in names, texts and comments at most. */
  same: string[][];
  /** Others that have much in common, the most alike first. */
  pairs: SimilarPair[];
}

/** Less than this is what two people write who were taught by the same one. */
const minShare = 0.5;

/** So short a text is soon like another; in fingerprints, of which there are one or two a line. */
const minFingerprints = 12;

/** What so many have written is how it is done: as in MOSS, it counts for nothing. In a larger class, a tenth. */
const commonThreshold = 10;

/** Compares all submissions of one kata, each text once. */
export function findSimilar(all: readonly Fingerprints[]): Similarity {
  const groups = new Map<string, Fingerprints[]>();
  for (const one of all.filter(({ hashes }) => hashes.length >= minFingerprints)) {
    const text = [...one.hashes].sort((a, b) => a - b).join();
    groups.set(text, [...(groups.get(text) ?? []), one]);
  }
  const same = [...groups.values()]
    .filter(({ length }) => length > 1)
    .map((group) => group.map(({ id }) => id));
  const texts = [...groups.values()].flatMap(([first]) => (first ? [first] : []));
  return { same, pairs: findPairs(texts) };
}

function findPairs(texts: readonly Fingerprints[]): SimilarPair[] {
  const submissionsByHash = new Map<number, number[]>();
  texts.forEach(({ hashes }, index) => {
    for (const hash of hashes) {
      const known = submissionsByHash.get(hash);
      if (known) known.push(index);
      else submissionsByHash.set(hash, [index]);
    }
  });
  const maxOccurrences = Math.max(commonThreshold, texts.length / 10);
  const distinctive = texts.map(({ hashes }) =>
    hashes.filter((hash) => (submissionsByHash.get(hash)?.length ?? 0) <= maxOccurrences),
  );
  return distinctive
    .flatMap((hashes, index) => {
      const shared = new Map<number, number>();
      for (const hash of hashes) {
        for (const other of submissionsByHash.get(hash) ?? []) {
          if (other < index) shared.set(other, (shared.get(other) ?? 0) + 1);
        }
      }
      return [...shared].flatMap(([other, count]): SimilarPair[] => {
        const shorter = Math.min(hashes.length, distinctive[other]?.length ?? 0);
        const ids: SimilarPair['ids'] = [texts[other]?.id ?? '', texts[index]?.id ?? ''];
        return shorter >= minFingerprints && count >= shorter * minShare
          ? [{ ids, share: count / shorter }]
          : [];
      });
    })
    .sort((one, other) => other.share - one.share);
}
