/** The awkward data that real systems meet, for the stories of any workload. */
import type { World } from './workload.ts';

export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** More items than the round numbers that people choose as a `limit`. */
export const longHistory = 1_200;

/** The date of a time, such as `2026-01-15`. */
export function dateOf(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}

/** The next midnight at which a year begins. */
export function nextNewYear(time: number): number {
  return Date.UTC(new Date(time).getUTCFullYear() + 1, 0, 1);
}

/** Texts that code mistakes for a missing value, for JSON or for part of a key. */
export const awkwardTexts: readonly string[] = [
  '',
  ' ',
  '0',
  'null',
  '{"text":"x"}',
  'a|b:c/d,e\nf',
  ' padded\r\n',
  'Grüße, 世界 🙂',
];

const longRun = 'x'.repeat(5_000);

/** Different texts that a shortcut takes for the same: by their ends, their case, or a well-known 32-bit hash. */
export const lookAlikeTexts: readonly (readonly [string, string])[] = [
  [`${longRun}a${longRun}`, `${longRun}b${longRun}`],
  ['Hello', 'hello'],
  ['listen', 'silent'],
  // Java's `hashCode`, and the two kinds of djb2.
  ['Aa', 'BB'],
  ['Ez', 'FY'],
  ['playwright', 'snush'],
  // FNV-1a and CRC-32.
  ['costarring', 'liquid'],
  ['plumless', 'buckeroo'],
];

/** Estimates the size of an ID space from a few hundred IDs. Padding makes an ID longer, but adds nothing. */
export function countPossibleIds(ids: readonly string[]): number {
  const length = Math.max(0, ...ids.map((id) => id.length));
  let possible = 1;
  for (let at = 0; at < length; at += 1) possible *= new Set(ids.map((id) => id[at])).size;
  return possible;
}

/** Whether at least one pair of equal IDs is expected among `total` that look like these. */
export function isCollisionLikely(ids: readonly string[], total: number): boolean {
  const pairs = (total * total) / 2;
  return pairs >= countPossibleIds(ids);
}

const sampleSize = 400;

/**
 * Samples IDs with `create`, in `setup`. If `total` of them would collide, it lets two more requests draw the same random
 * numbers, so the caller's own checks see what the design does then. Resolves to the sample.
 *
 * The two requests run one after the other, so a design that looks an ID up before it writes passes: even
 * among a billion IDs, two equal ones are very unlikely to be drawn within the same few milliseconds.
 */
export async function provokeIdCollision(
  world: Pick<World<object>, 'sleep' | 'withSameRandomNumbers'>,
  total: number,
  create: () => Promise<string | undefined>,
): Promise<string[]> {
  const ids: string[] = [];
  for (let count = 0; count < sampleSize; count += 1) {
    const id = await create();
    if (id === undefined) return ids;
    ids.push(id);
    // An ID that includes the time gets the credit for it.
    await world.sleep(997);
  }
  if (isCollisionLikely(ids, total)) await world.withSameRandomNumbers(create, create);
  return ids;
}

/** Each instance may count by itself, so an ID is compared with each of this many before it. */
const maxStride = 40;

/**
 * Whether a few hundred IDs, in the order of their creation, are a counter in disguise. Adding a constant, in any base and
 * with any alphabet, gives each character at most two successors: with a carry and without.
 */
export function isArithmeticSequence(ids: readonly string[]): boolean {
  const length = Math.min(...ids.map((id) => id.length));
  const positions = Array.from({ length }, (_, at) => at);
  const strides = Array.from({ length: maxStride }, (_, index) => index + 1);
  return strides.some((stride) => positions.every((at) => predictableShare(ids, stride, at) > 0.9));
}

/** The share of the IDs whose character is one of the two commonest successors of the earlier ID's. */
function predictableShare(ids: readonly string[], stride: number, at: number): number {
  const successors = new Map<unknown, Map<unknown, number>>();
  for (const [index, id] of ids.slice(stride).entries()) {
    const earlier = ids[index]?.[at];
    const counts = successors.get(earlier) ?? new Map<unknown, number>();
    counts.set(id[at], (counts.get(id[at]) ?? 0) + 1);
    successors.set(earlier, counts);
  }
  let predicted = 0;
  for (const counts of successors.values()) {
    const [first = 0, second = 0] = [...counts.values()].sort((a, b) => b - a);
    predicted += first + second;
  }
  return predicted / (ids.length - stride);
}
