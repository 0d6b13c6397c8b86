import { chosenSeed } from '../../chosen-seed.ts';
import { failOnUnhandledRejection } from '../../promises.ts';
import { withStory } from '../../stories/story.ts';
import { testCase } from '../../stories/test-case.ts';
import { earlyFailureHook } from '../../stories/early-failure.ts';
import { traceWithCulprit } from '../culprit.ts';
import type { SimNode } from '../node.ts';
import type { Violation } from '../run.ts';
import type { Schedule } from '../schedule.ts';
import { runTrial, shrink, type FailingRun, type ClusterTrial } from './shrink.ts';
import { storyOfRun, violationError } from './report-violation.ts';
import type { Trace } from '../trace.ts';
import { simulate } from '../world.ts';
import { storyFields, type StoryLine } from '../../stories/story-lines.ts';

/** The cluster to test, the schedules to run it on, and the check that every run must pass. */
export interface ChaosOptions<N extends SimNode = SimNode> extends ClusterTrial<N> {
  /** Generates the schedule for a seed. Create it with `schedules(…)`. */
  readonly schedules: (seed: number) => Schedule;
  /** The number of seeds to try. */
  readonly runs: number;
  /** The first seed. Default: 1. */
  readonly seed?: number;
}

/** The smallest failing schedule that the search found, with its violation and its trace. */
export interface Counterexample {
  readonly schedule: Schedule;
  readonly violation: Violation;
  readonly trace: Trace;
  /** The first seed that failed. `passed` counts the seeds that passed before it. */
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
    'a variable outside the node?',
});

/**
 * Runs random schedules until one violates the check, and shrinks that one. Returns undefined if all pass.
 * Only the result is traced, unless `trace` is set.
 *
 * Shrinking looks for fewer nodes, faults and requests that violate the same rule. It ends after 300,000
 * steps rather than after a time, so the result is the same in every runtime.
 */
export const findViolation = <N extends SimNode>(options: ChaosOptions<N>): Counterexample | undefined =>
  search(options);

/** Runs a failing schedule again, this time with a trace. */
const counterexampleOf = <N extends SimNode>(
  { cluster, check }: ClusterTrial<N>,
  { schedule, violation }: FailingRun,
): Pick<Counterexample, 'schedule' | 'violation' | 'trace'> => {
  const run = simulate(cluster, schedule, { trace: true });
  const replayed = run.failure ?? check(run);
  const isSame = replayed?.rule === violation.rule && replayed.at === violation.at;
  const reported = isSame ? replayed : nondeterminism(violation.at);
  return { schedule, violation: reported, trace: traceWithCulprit(run, reported) };
};

const search = <N extends SimNode>(
  options: ChaosOptions<N>,
  onFound?: (unshrunk: Counterexample) => void,
  shrunkSchedule?: Schedule,
): Counterexample | undefined => {
  const first = firstFailing(options);
  if (!first) return undefined;
  const [failing, passed] = first;
  const origin = { seed: failing.schedule.seed, passed };
  const known = shrunkSchedule && runTrial(options, shrunkSchedule).failing;
  if (known?.violation.rule === failing.violation.rule)
    return { ...counterexampleOf(options, known), ...origin };
  onFound?.({ ...counterexampleOf(options, failing), ...origin });
  return { ...counterexampleOf(options, shrink(options, failing)), ...origin };
};

const originOf = (
  { seed, passed }: Counterexample,
  runs: number,
): { rerunSeed: number; shareOfRuns: number } => ({ rerunSeed: seed, shareOfRuns: (passed + 1) / runs });

const storyOf = (
  title: string,
  { schedule, trace, violation, seed, passed }: Counterexample,
  runs: number,
): StoryLine[] => [
  { text: `(${title}: found with seed ${seed}, run ${passed + 1} of ${runs}.)`, kind: 'note' },
  ...storyOfRun(schedule, trace, violation.message),
];

/**
 * Creates a test body that runs the cluster on random fault schedules. If one violates the check, the error
 * carries the smallest failing schedule as its `story`, your `why`, and a `trace` that a figure can replay.
 */
export const chaos =
  <N extends SimNode>(options: ChaosOptions<N> & { readonly why: string }) =>
  async (): Promise<void> => {
    const seed = chosenSeed.current;
    const chosen = seed === undefined ? options : { ...options, seed, runs: 1 };
    const { why, runs } = chosen;
    const onFound = (found: Counterexample): void =>
      earlyFailureHook.onFailure?.({
        error: violationError(found),
        ...storyFields(storyOf('The schedule before shrinking', found, runs)),
        why,
        trace: found.trace,
        isShrinking: true,
        ...originOf(found, runs),
      });
    const attempt = (): void => {
      const found = search(chosen, onFound, testCase.current.shrunkSchedule);
      if (!found) return;
      const story = storyOf('The shortest failing schedule', found, runs);
      throw withStory(violationError(found), story, why, { trace: found.trace, ...originOf(found, runs) });
    };
    await failOnUnhandledRejection(attempt).catch((error: unknown) => {
      throw withStory(error, [], why);
    });
  };
