import { failOnUnhandledRejection } from '../../promises.ts';
import { withStory } from '../../story.ts';
import { crashPoints } from './crash-points.ts';
import type { Cluster, SimNode } from '../node.ts';
import type { RunCheck, Violation } from '../run.ts';
import { formatSchedule, type Schedule } from '../schedule.ts';
import { formatTrace } from '../tell-trace.ts';
import { violationError, abridge, STORY_SIZES } from './report-violation.ts';
import type { Trace } from '../trace.ts';
import { simulate } from '../world.ts';

/** Which runs are crashed, where, and what must hold. */
export interface EveryCrashOptions<N extends SimNode = SimNode> {
  readonly why: string;
  readonly cluster: Cluster<N>;
  /** The runs to which crashes are added. */
  readonly schedules: readonly Schedule[];
  /** Gets each run with its trace. */
  readonly check: RunCheck;
  /** How long a crashed node stays down, in ms: 1 or more. */
  readonly downFor: number;
  /** The nodes that crash (all, if not said). */
  readonly nodes?: readonly string[];
  /** Crashes strike only before this time, in ms (at any time, if not said). */
  readonly before?: number;
  /** At most how many crashes are added to one run (1 if not said). */
  readonly crashes?: number;
}

/** The error for a violation, with the run up to there. */
const failureError = ({ schedule, events }: Trace, violation: Violation, why: string): object => {
  const { at: until } = violation;
  const trace = { schedule: { ...schedule, until }, events: events.filter(({ at }) => at <= until) };
  const story = [
    ...abridge(formatSchedule(schedule), STORY_SIZES.schedule),
    ...abridge(formatTrace(trace), STORY_SIZES.trace),
  ];
  return withStory(violationError({ violation }), story, why, { trace });
};

/** The trace of a schedule. Throws if it breaks a rule. */
const runChecked = <N extends SimNode>(
  { cluster, check, why }: EveryCrashOptions<N>,
  schedule: Schedule,
): Trace => {
  const run = simulate(cluster, schedule, { trace: true });
  const violation = run.failure ?? check(run);
  if (violation) throw failureError(run.trace as Trace, violation, why);
  return run.trace as Trace;
};

const withOneMoreCrash = <N extends SimNode>(options: EveryCrashOptions<N>, trace: Trace): Schedule[] => {
  const { schedule } = trace;
  const { cluster, downFor, nodes = schedule.nodes, before = Infinity } = options;
  return crashPoints(trace, { downFor, isBuffered: cluster.storage === 'buffered' })
    .filter(({ node, at }) => nodes.includes(node) && at < before)
    .map((crash) => ({ ...schedule, faults: [...(schedule.faults ?? []), crash] }));
};

/** Breadth first, so that what fails has the fewest crashes. */
const runAll = <N extends SimNode>(options: EveryCrashOptions<N>): void => {
  const { schedules, crashes = 1 } = options;
  const expand = (schedule: Schedule): Schedule[] => withOneMoreCrash(options, runChecked(options, schedule));
  let crashed = schedules.flatMap(expand);
  if (crashed.length === 0 || !(crashes >= 1))
    throw new RangeError('there is no write or message to crash after: that would prove nothing');
  for (let added = 1; added < crashes; added++) crashed = crashed.flatMap(expand);
  for (const schedule of crashed) runChecked(options, schedule);
};

/**
 * A test's body that runs each schedule as it is, and with a crash after each write, sync, send and reply in turn. If
 * a run breaks a rule, the error carries it as its story, `why` it matters, and the `trace` for a figure to replay.
 */
export const everyCrash =
  <N extends SimNode>(options: EveryCrashOptions<N>) =>
  async (): Promise<void> => {
    await failOnUnhandledRejection(() => runAll(options)).catch((error: unknown) => {
      throw withStory(error, [], options.why);
    });
  };
