import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { decades, numberKnob, wholeKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';
import { buildFilter, mightContain } from './filter.ts';

/** The keys, in insertion order. */
export const words =
  'apple pear plum cherry quince fig lemon mango melon grape peach lime papaya guava kiwi date olive orange apricot banana currant damson medlar mulberry nectarine pomelo raisin satsuma tangerine yuzu'.split(
    ' ',
  );

const wordKnob: Knob<string> = {
  start: 'pomelo',
  holds: (value): value is string => typeof value === 'string' && /^[a-z0-9-]{1,12}$/.test(value),
  read: (text) => [text].find(wordKnob.holds),
  tell: (value) => value,
};

export const knobs = {
  bits: { ...wholeKnob(64, 8, 512), steps: [16, 24, 32, 48, 64, 96, 128, 192, 256] },
  hashes: wholeKnob(3, 1, 10),
  keys: wholeKnob(8, 0, words.length),
  ask: wordKnob,
};
export type State = StateOf<typeof knobs>;

export const sizeKnobs = {
  keys: numberKnob(100_000_000, decades(1000, 1e12)),
  /** The false positive rate, in percent. */
  error: numberKnob(1, [0.0001, 0.001, 0.01, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20]),
  /** Bytes per key in an ordinary set. */
  keyBytes: numberKnob(80, [4, 8, 16, 32, 80, 100, 200, 500, 1000]),
};

export const addedKeys = ({ keys }: Pick<State, 'keys'>): string[] => words.slice(0, keys);

/** Measures the false positive rate with `count` keys that were never added. */
export function measureFalsePositiveRate(state: State, count = 2000): number {
  const filter = buildFilter(addedKeys(state), state.bits, state.hashes);
  const falsePositives = Array.from({ length: count }, (_, index) =>
    mightContain(filter, `other-${index}`),
  ).filter(Boolean);
  return falsePositives.length / count;
}
