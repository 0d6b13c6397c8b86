import { random } from '../../random.ts';
import type { Cluster, SimNode } from '../node.ts';
import type { RunCheck, Violation } from '../run.ts';
import type { Schedule } from '../schedule.ts';
import { shrinkPasses, type ShrinkPass } from './shrink-candidates.ts';
import { simulate } from '../world.ts';

/** A schedule together with the violation that it causes. */
export interface FailingRun {
  readonly schedule: Schedule;
  readonly violation: Violation;
  /** The number of steps in the run. */
  readonly steps: number;
}

/**
 * The simulation steps for all attempts together, about a second's worth. Each run is also charged for its
 * setup.
 */
const STEP_BUDGET = 3_000_000;
const SETUP_STEPS = 200;

/**
 * What makes a failure hard to read, most important first: nodes, faults and requests, steps, the number of
 * fault options, and fault durations.
 */
const costs = ({ schedule, steps }: FailingRun): number[] => {
  const { nodes, until, faults = [], requests = [] } = schedule;
  const details = faults.map((fault) => Object.keys(fault).length);
  const durations = faults.map((fault) => fault.for ?? until);
  return [nodes.length, faults.length + requests.length, steps, sum(details), sum(durations)];
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, n) => total + n, 0);

const isCheaper = (one: FailingRun, other: FailingRun): boolean => {
  const [a, b] = [costs(one), costs(other)];
  const index = a.findIndex((cost, i) => cost !== b[i]);
  return index >= 0 && (a[index] as number) < (b[index] as number);
};

/** The cluster to run and the check to apply. */
export interface Trial<N extends SimNode = SimNode> {
  readonly cluster: Cluster<N>;
  readonly check: RunCheck;
  /** Nodes that shrinking must not remove. Default: none. */
  readonly keep?: readonly string[];
  /** Set this if `check` reads the run's `trace`. Default: false. */
  readonly trace?: boolean;
}

/** Runs and checks one schedule. */
export const runTrial = <N extends SimNode>(
  { cluster, check, trace = false }: Trial<N>,
  schedule: Schedule,
): { failing: FailingRun | undefined; steps: number } => {
  const run = simulate(cluster, schedule, { trace });
  const violation = run.failure ?? check(run);
  return { failing: violation && { schedule, violation, steps: run.steps }, steps: run.steps };
};

/**
 * Finds a simpler schedule that violates the same rule and ends at the violation. It uses delta debugging
 * (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002) over faults, requests,
 * nodes and time, and then tries shorter runs with the same faults at other times. Its budget is in steps
 * rather than seconds, so the result is deterministic. `onSimpler` is called with each improvement.
 */
export const shrink = <N extends SimNode>(
  trial: Trial<N>,
  failing: FailingRun,
  onSimpler: (failing: FailingRun) => void = () => undefined,
): FailingRun => {
  const rng = random(failing.schedule.seed).fork('shrinking');
  const options = { rng, keep: trial.keep ?? [] };
  let remaining = STEP_BUDGET;
  const attempt = (schedule: Schedule): FailingRun | undefined => {
    const { failing: found, steps } = runTrial(trial, schedule);
    remaining -= steps + SETUP_STEPS;
    return found?.violation.rule === failing.violation.rule ? found : undefined;
  };
  const tighten = (found: FailingRun): FailingRun =>
    attempt({ ...found.schedule, until: found.violation.at }) ?? found;
  const firstCheaper = (best: FailingRun, candidates: Iterable<Schedule>): FailingRun | undefined => {
    for (const schedule of candidates) {
      if (remaining <= 0) return undefined;
      const found = attempt(schedule);
      const tight = found && tighten(found);
      if (tight && isCheaper(tight, best)) return tight;
    }
    return undefined;
  };
  const improve = (best: FailingRun, pass: ShrinkPass): FailingRun => {
    for (;;) {
      const better = firstCheaper(best, pass(best.schedule, options));
      if (!better) return best;
      best = better;
      onSimpler(best);
    }
  };
  let [best, before] = [tighten(failing), failing];
  while (best !== before) {
    before = best;
    best = shrinkPasses.reduce(improve, best);
  }
  return best;
};
