/** Texts that a file went through, oldest first: the steps that can still be undone after a reload. */
export type Past = readonly string[];

/** So many steps are kept, and so many characters in all. */
const most = { steps: 60, characters: 300_000 };

/** Who pauses for this many ms has done a step. */
const pauseMs = 600;

export interface PastTexts {
  /** Notes that the text has changed from `before` to `after`. */
  note(before: string, after: string, isUndo: boolean): void;
  all(): Past;
}

/** Goes on from the steps of before the reload. */
export function pastTexts(earlier: Past, now: () => number = Date.now): PastTexts {
  let past = [...earlier];
  let changedAt = -Infinity;
  const isTooMuch = (): boolean =>
    past.length > most.steps || past.reduce((sum, { length }) => sum + length, 0) > most.characters;
  return {
    note(before, after, isUndo) {
      if (isUndo) {
        const place = past.lastIndexOf(after);
        if (place >= 0) past = past.slice(0, place);
        return;
      }
      if (now() - changedAt > pauseMs && past.at(-1) !== before) past.push(before);
      changedAt = now();
      while (isTooMuch()) past.shift();
    },
    all: () => past,
  };
}
