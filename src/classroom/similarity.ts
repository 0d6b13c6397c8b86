/** The fingerprints of one submission, without those of what was given. */
export interface Prints {
  /** Names the submission among those of its kata. */
  id: string;
  hashes: readonly number[];
}

/** Two submissions, and the share of the shorter one’s fingerprints that are in the other too. */
export interface Pair {
  ids: [string, string];
  share: number;
}

/** What is alike in a class: a reason to look, and no verdict. */
export interface Alike {
  /** Submissions that differ in names, texts and comments at most. */
  same: string[][];
  /** Others that have much in common, the most alike first. */
  pairs: Pair[];
}

/** Less than this is what two people write who were taught by the same one. */
const leastShare = 0.5;

/** So short a text is soon like another; in fingerprints, of which there are one or two a line. */
const leastPrints = 12;

/** What so many have written is how it is done: as in MOSS, it counts for nothing. In a larger class, a tenth. */
const common = 10;

/** Compares all submissions of one kata, each text once. */
export function findAlike(all: readonly Prints[]): Alike {
  const groups = new Map<string, Prints[]>();
  for (const one of all.filter(({ hashes }) => hashes.length >= leastPrints)) {
    const text = [...one.hashes].sort((a, b) => a - b).join();
    groups.set(text, [...(groups.get(text) ?? []), one]);
  }
  const same = [...groups.values()]
    .filter(({ length }) => length > 1)
    .map((group) => group.map(({ id }) => id));
  const texts = [...groups.values()].flatMap(([first]) => (first ? [first] : []));
  return { same, pairs: findPairs(texts) };
}

function findPairs(texts: readonly Prints[]): Pair[] {
  const holders = new Map<number, number[]>();
  texts.forEach(({ hashes }, index) => {
    for (const hash of hashes) {
      const known = holders.get(hash);
      if (known) known.push(index);
      else holders.set(hash, [index]);
    }
  });
  const most = Math.max(common, texts.length / 10);
  const telling = texts.map(({ hashes }) =>
    hashes.filter((hash) => (holders.get(hash)?.length ?? 0) <= most),
  );
  return telling
    .flatMap((hashes, index) => {
      const shared = new Map<number, number>();
      for (const hash of hashes) {
        for (const other of holders.get(hash) ?? []) {
          if (other < index) shared.set(other, (shared.get(other) ?? 0) + 1);
        }
      }
      return [...shared].flatMap(([other, count]): Pair[] => {
        const shorter = Math.min(hashes.length, telling[other]?.length ?? 0);
        const ids: Pair['ids'] = [texts[other]?.id ?? '', texts[index]?.id ?? ''];
        return shorter >= leastPrints && count >= shorter * leastShare
          ? [{ ids, share: count / shorter }]
          : [];
      });
    })
    .sort((one, other) => other.share - one.share);
}
