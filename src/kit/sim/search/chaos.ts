import { runLabel } from '../../found.ts';
import { failOnUnhandledRejection } from '../../promises.ts';
import { withStory } from '../../story.ts';
import { witness } from '../../witness.ts';
import type { SimNode } from '../node.ts';
import type { Violation } from '../run.ts';
import { formatSchedule, type Schedule } from '../schedule.ts';
import { runTrial, shrink, type FailingRun, type Trial } from './shrink.ts';
import { formatTrace } from '../tell-trace.ts';
import { violationError, abridge, STORY_SIZES } from './report-violation.ts';
import type { Trace } from '../trace.ts';
import { simulate } from '../world.ts';

/** What is tried, how often, and what must hold. */
export interface ChaosOptions<N extends SimNode = SimNode> extends Trial<N> {
  /** The schedule for a seed: what `schedules` returns. */
  readonly schedules: (seed: number) => Schedule;
  /** How many seeds are tried. */
  readonly runs: number;
  /** The first seed (1 if not said). */
  readonly seed?: number;
}

/** The shortest failing schedule that was found, and everything that happens in it. */
export interface Counterexample {
  readonly schedule: Schedule;
  readonly violation: Violation;
  readonly trace: Trace;
  /** The seed that failed first, and how many were tried before it. */
  readonly seed: number;
  readonly passed: number;
}

const firstFailing = <N extends SimNode>(
  options: ChaosOptions<N>,
): [FailingRun, passed: number] | undefined => {
  const { schedules, runs, seed = 1 } = options;
  if (!(runs > 0)) throw new RangeError(`${runs} runs would prove nothing`);
  for (let passed = 0; passed < runs; passed++) {
    const { failing } = runTrial(options, schedules(seed + passed));
    if (failing) return [failing, passed];
  }
  return undefined;
};

const nondeterminism = (at: number): Violation => ({
  rule: 'determinism',
  at,
  message:
    'the same schedule gave two different runs: does a node use Math.random or Date.now instead of its env, or ' +
    'a variable outside of the node?',
});

/**
 * Runs one random schedule after the other until one breaks a rule, and shrinks that one. Only the
 * result is run with a trace, unless the check needs one.
 */
export const findViolation = <N extends SimNode>(options: ChaosOptions<N>): Counterexample | undefined =>
  search(options, () => undefined);

const search = <N extends SimNode>(
  options: ChaosOptions<N>,
  onFailing: (failing: FailingRun) => void,
): Counterexample | undefined => {
  const { cluster, check } = options;
  const first = firstFailing(options);
  if (!first) return undefined;
  const [failing, passed] = first;
  onFailing(failing);
  const { schedule, violation } = shrink(options, failing, onFailing);
  const run = simulate(cluster, schedule, { trace: true });
  const replayed = run.failure ?? check(run);
  const isSame = replayed?.rule === violation.rule && replayed.at === violation.at;
  const reported = isSame ? replayed : nondeterminism(violation.at);
  return { schedule, violation: reported, trace: run.trace as Trace, seed: failing.schedule.seed, passed };
};

const storyOf = ({ schedule, trace, seed, passed }: Counterexample, runs: number): string[] => [
  `(The shortest failing schedule: found with seed ${seed}, ${runLabel(passed + 1, runs)}.)`,
  ...abridge(formatSchedule(schedule), STORY_SIZES.schedule),
  ...abridge(formatTrace(trace), STORY_SIZES.trace),
];

/** What is known while a shorter schedule is still looked for: that may meet a loop that never ends. */
const interimStory = ({ schedule }: FailingRun): string[] => [
  '(The shortest failing schedule that was found in time. The test ended while a shorter one was tried.)',
  ...abridge(formatSchedule(schedule), STORY_SIZES.schedule),
];

/**
 * A test's body that tries random schedules. If one breaks a rule, the error carries the shortest such schedule
 * as its story, `why` it matters, and the `trace` for a figure to replay.
 */
export const chaos =
  <N extends SimNode>(options: ChaosOptions<N> & { readonly why: string }) =>
  async (): Promise<void> => {
    const { why, runs } = options;
    const onFailing = (failing: FailingRun): void =>
      witness.see?.({ error: violationError(failing), story: interimStory(failing), why });
    const attempt = (): void => {
      const found = search(options, onFailing);
      if (found) throw withStory(violationError(found), storyOf(found, runs), why, { trace: found.trace });
    };
    await failOnUnhandledRejection(attempt).catch((error: unknown) => {
      throw withStory(error, [], why);
    });
  };
