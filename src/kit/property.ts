import fastCheck, {
  asyncProperty,
  check,
  PreconditionFailure,
  resetConfigureGlobal,
  type Arbitrary,
  type RunDetails,
} from 'fast-check';
import { runLabel } from './found.ts';
import { StoryLog } from './story-log.ts';
import { failOnUnhandledRejection } from './promises.ts';
import { createStory, withStory, type Story } from './story.ts';
import { witness } from './witness.ts';

/**
 * fast-check, for its arbitraries. The kit may be imported by the code under test as well, so it is frozen; in a
 * call that is said to be pure, so that a page whose figure needs only the simulator does not load it.
 */
export const fc: Readonly<typeof fastCheck> = /* @__PURE__ */ (() => Object.freeze({ ...fastCheck }))();
export type { Arbitrary };

export interface PropertyOptions<T> {
  /** Why it matters, for the learner. */
  why: string;
  /** The same seed gives the same cases, everywhere and always. */
  seed: number;
  /** How many cases are tried. There is no time limit: the runner has one. */
  runs: number;
  /** What the cases are made of. */
  of: Arbitrary<T>;
}

interface FailedCase {
  error: unknown;
  log: StoryLog;
}

/** What is not a case is decided by arbitraries (`filter`), never from inside: the code under test runs there. */
const asFailure = (error: unknown): unknown =>
  PreconditionFailure.isFailure(error) ? new Error('fc.pre cannot be used inside a property') : error;

const resultHeader = (
  { seed, numRuns, numShrinks }: Pick<RunDetails<unknown>, 'seed' | 'numRuns' | 'numShrinks'>,
  runs: number,
) =>
  `(The smallest of the failing cases: seed ${seed}, ${runLabel(numRuns, runs)}, shrunk ${numShrinks} times.)`;

const interimHeader = (seed: number) =>
  `(The smallest failing case that was found in time: seed ${seed}. The test ended while a smaller one was tried.)`;

/**
 * Looking for stray rejections after each case takes Safari 10 ms, so it is done once, after all of them. Only if there
 * was one, the cases are tried again, one by one, to find whose it was.
 */
const withRejectionCheck = async <Result extends { failed: boolean }>(
  tryCases: (run: typeof failOnUnhandledRejection) => Promise<Result>,
): Promise<Result> => {
  let result!: Result;
  try {
    await failOnUnhandledRejection(async () => void (result = await tryCases(async (body) => body())));
    return result;
  } catch (rejection) {
    const retried = await tryCases(failOnUnhandledRejection);
    if (retried.failed) return retried;
    throw rejection;
  }
};

/**
 * A test's body that tries seeded random cases. If one fails it is shrunk, and the error thrown is the one
 * that the smallest failing case threw, with that case's story.
 */
export const property =
  <T>(options: PropertyOptions<T>, body: (value: T, s: Story) => void | Promise<void>) =>
  async (): Promise<void> => {
    let last: FailedCase | undefined;
    const { seed, runs: numRuns } = options;
    const tryCases = (run: typeof failOnUnhandledRejection): Promise<RunDetails<[T]>> => {
      const attempt = async (value: T): Promise<void> => {
        const log = new StoryLog();
        try {
          await run(() => body(value, createStory(log)));
        } catch (thrown) {
          last = { error: asFailure(thrown), log };
          witness.see?.({
            error: last.error,
            story: [interimHeader(seed), ...log.lines()],
            why: options.why,
          });
          throw last.error;
        }
      };
      return check(asyncProperty(options.of, attempt), { seed, numRuns });
    };
    resetConfigureGlobal();
    const result = await withRejectionCheck(tryCases);
    if (!result.failed && result.numRuns === numRuns) return;
    // Shrinking only ever moves on to a smaller case that fails too: the last failure is the smallest.
    if (!last) throw new Error(`only ${result.numRuns} of ${numRuns} cases were tried`);
    throw withStory(last.error, [resultHeader(result, numRuns), ...last.log.lines()], options.why);
  };
