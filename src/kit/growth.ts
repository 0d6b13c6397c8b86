/**
 * Growth: does one step cost the same however much there is?
 *
 * Nothing can count the steps of a learner's own code from outside. Keys and values as Proxies see nothing:
 * a Map hashes and `indexOf` compares identities, without a trap; and the built-ins that scan
 * (`indexOf`, `splice`, spread, `for…of`) cannot be instrumented while a plain loop goes by uncounted. What
 * every scan has in common is that it takes longer the more there is. So time is measured, but no amount of
 * it is ever judged: only the ratio between two sizes, a hundred times apart or more, in the same run.
 *
 * A scan makes a step 40 to 1,000 times dearer. A constant step would get up to 20 times dearer where others
 * use the same processor, because a bigger structure fits less well into its caches. So there are many small
 * structures, which do not fit well either, and 1 to 5 times are left. The line is drawn at 15. What keeps it steady
 * on a busy machine with a coarse clock (1 ms in Firefox):
 * - both sizes are measured in turns, several hundred steps at a time, and the best turn counts: noise only adds time;
 * - of what the clock leaves open, the learner has the benefit: the small ones took a tick more than was read,
 *   the large one a tick less. The small ones take more steps, until a tick is little;
 * - only a verdict that repeats, in fresh structures, counts against the learner.
 *
 * The large structure takes few steps for another reason: the Maps of today's engines leave a hole where an entry was
 * deleted and look for the first key past the holes, so a Map that evicts for long enough without a pause gets slower
 * for reasons that are not its user's. A few hundred evictions do not show it.
 */

const { min, max } = Math;
const now = performance.now.bind(performance);

/** What grows, and what is done to it. `T` is the structure under test. */
export interface GrowthSubject<T, Step extends string> {
  /** How many entries the small structure and the large one have; 100 and 40,000 if not given. */
  sizes?: readonly [small: number, large: number];
  /** How many small ones there are; 64 if not given. A few will do if the large one needs no more memory than they. */
  smallOnes?: number;
  /** An empty structure for up to `size` entries. Of the small ones there are several. */
  build: (size: number) => T;
  /** Adds entry `i`, from 0 to `size - 1`. Adding must not get dearer either. */
  fill: (subject: T, i: number) => unknown;
  /** The steps in question, measured one after the other; `i` counts on from 0 and stays under 5,000. */
  steps: Record<Step, (subject: T, i: number, size: number) => unknown>;
}

const SIZES = [100, 40_000] as const;
const MAX_RATIO = 15;
/** A ratio that no noise explains: it ends the turns early. */
const CLEARLY_GROWING = 80;
/** Above this, the turns go on: a scan looks ten times better while only its long loop has been compiled. */
const CLEARLY_FLAT = 3;
/** There are so many small structures, and the steps go to them in turn. */
const SMALL_INSTANCES = 64;
/** At least so many turns (the first ones also wait for the compiler), and at most, as long as there is doubt. */
const ROUNDS = [3, 12] as const;
/** The steps of a turn: in the large structure, and in the small ones, which take them until the clock has ticked on. */
const LARGE_STEPS = 256;
const SMALL_STEPS = [512, 4_096] as const;
const STEP_INDEX_LIMIT = 5_000;
const MIN_TICKS = 4;
/** A turn ends early if its steps are slow: they need not take seconds to convict themselves. */
const ROUND_MS = 5;
/** Adding is measured so many entries at a time; it grows if that is slow so many times on end. */
const CHUNK = 250;
const SLOW_CHUNKS = 4;
const ATTEMPTS = 3;

const growthMessage = ([small, large]: readonly [number, number]): string =>
  `over ${MAX_RATIO} times dearer at ${large.toLocaleString('en')} than at ${small.toLocaleString('en')}`;

/** The smallest difference that the clock can tell: 1 ms in Firefox, 0.1 ms in Chromium's Workers, far less in Node. */
const clockResolution = (): number => {
  let best = Infinity;
  for (let i = 0; i < 3; i++) {
    const start = now();
    let end = now();
    while (end === start) end = now();
    best = min(best, end - start);
  }
  return best;
};

/** Takes steps until `isEnough`, which is asked after 1, 2, 4, 8 … of them; returns how many it took, and how long. */
const timeSteps = (
  maxSteps: number,
  step: (i: number) => unknown,
  isEnough: (done: number, ms: number) => boolean,
): { done: number; ms: number } => {
  const start = now();
  let done = 0;
  let ms = 0;
  for (let next = 1; done < maxSteps && !isEnough(done, ms); next = min(2 * next, maxSteps)) {
    while (done < next) step(done++);
    ms = now() - start;
  }
  return { done, ms };
};

/** The most that a step can have cost in a small structure, and the least in a large one, in ms. */
const smallStepCost = (tick: number, step: (i: number) => unknown): number => {
  const [minSteps, maxSteps] = SMALL_STEPS;
  const { done, ms } = timeSteps(
    maxSteps,
    step,
    (taken, elapsed) => taken >= minSteps && elapsed >= MIN_TICKS * tick,
  );
  return (ms + tick) / done;
};
const largeStepCost = (tick: number, step: (i: number) => unknown): number => {
  const { done, ms } = timeSteps(LARGE_STEPS, step, (_, elapsed) => elapsed > ROUND_MS + MIN_TICKS * tick);
  return max(0, ms - tick) / done;
};

/**
 * Has the engine collect its short-lived garbage. In Firefox a Map knows every iterator on it that has not been
 * collected, and each `delete` visits them all: evicting gets slower until the next collection.
 */
const provokeMinorGc = (): number => {
  let garbage: number[] = [];
  for (let i = 0; i < 10_000; i++) garbage = new Array(100).fill(i);
  return garbage.length;
};

interface FilledStructures<T> {
  small: T[];
  large: T;
}

/** The structures, filled, or nothing if already that gets dearer. */
const fillAll = <T>(
  { build, fill, smallOnes = SMALL_INSTANCES }: GrowthSubject<T, string>,
  [smallSize, largeSize]: readonly [number, number],
  tick: number,
): FilledStructures<T> | undefined => {
  const small = Array.from({ length: smallOnes }, () => build(smallSize));
  const start = now();
  let best = Infinity;
  for (const [index, each] of small.entries()) {
    const before = now();
    for (let i = 0; i < smallSize; i++) fill(each, i);
    // The first ones are slow, and a tick may be long: what counts is the best one or all of them, whichever is less.
    best = min(best, (now() - before + tick) / smallSize, (now() - start + tick) / ((index + 1) * smallSize));
  }
  const large = build(largeSize);
  let slow = 0;
  for (let done = 0; done < largeSize;) {
    const before = now();
    const end = min(largeSize, done + CHUNK);
    while (done < end) fill(large, done++);
    const each = (now() - before - tick) / CHUNK;
    slow = each > CLEARLY_GROWING * best ? slow + 1 : 0; // What is less clear, the steps will show.
    if (slow === SLOW_CHUNKS) return undefined;
    if (slow > 1) provokeMinorGc(); // One alone is a table that grew, or a collection.
  }
  return { small, large };
};

/** The least that a step has cost in any turn of any attempt, in ms. */
interface BestTimes {
  small: number;
  large: number;
}

const isFlat = <T>(
  { step, best }: { step: GrowthSubject<T, string>['steps'][string]; best: BestTimes },
  { small, large }: FilledStructures<T>,
  [smallSize, largeSize]: readonly [number, number],
  tick: number,
): boolean => {
  let ratio = Infinity;
  for (let round = 0; round < ROUNDS[1]; round++) {
    const first = round * SMALL_STEPS[0];
    const oneSmall = (i: number) =>
      step(small[i % small.length] as T, (first + i) % STEP_INDEX_LIMIT, smallSize);
    best.small = min(best.small, smallStepCost(tick, oneSmall));
    const oneLarge = (i: number) => step(large, round * LARGE_STEPS + i, largeSize);
    best.large = min(best.large, largeStepCost(tick, oneLarge));
    ratio = best.large / best.small;
    if (round + 1 >= ROUNDS[0] && (ratio < CLEARLY_FLAT || ratio > CLEARLY_GROWING)) break;
    if (ratio >= MAX_RATIO) provokeMinorGc();
  }
  return ratio < MAX_RATIO;
};

/**
 * For each step `'flat'`, or in words how it (or already adding the entries) gets dearer from the small size to
 * the large one; never a number of milliseconds.
 */
export const growth = <T, Step extends string>(subject: GrowthSubject<T, Step>): Record<Step, string> => {
  const tick = clockResolution();
  const sizes = subject.sizes ?? SIZES;
  const steps = (Object.keys(subject.steps) as Step[]).map(
    (name) => [name, { step: subject.steps[name], best: { small: Infinity, large: Infinity } }] as const,
  );
  const verdicts = {} as Record<Step, string>;
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const undecided = steps.filter(([name]) => verdicts[name] !== 'flat');
    if (undecided.length === 0) break;
    const filled = fillAll(subject, sizes, tick);
    for (const [name, step] of undecided) {
      if (filled) verdicts[name] = isFlat(step, filled, sizes, tick) ? 'flat' : growthMessage(sizes);
      else verdicts[name] ??= `adding an entry, already: ${growthMessage(sizes)}`;
    }
    // Several slow chunks on end, twice: that is proof enough, and trying it is slow.
    if (!filled && attempt > 1) break;
  }
  return verdicts;
};
