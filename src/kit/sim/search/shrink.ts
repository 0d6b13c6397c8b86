import { random } from '../../random.ts';
import type { Cluster, SimNode } from '../node.ts';
import type { RunCheck, Violation } from '../run.ts';
import type { Schedule } from '../schedule.ts';
import { shrinkPasses, type ShrinkPass } from './shrink-candidates.ts';
import { simulate } from '../world.ts';

/** A schedule that breaks a rule, and how. */
export interface FailingRun {
  readonly schedule: Schedule;
  readonly violation: Violation;
  /** How many steps it takes to get there. */
  readonly steps: number;
}

/** How many steps of simulation all attempts together may take, about a second's worth; beginning a run costs some too. */
const STEP_BUDGET = 3_000_000;
const SETUP_STEPS = 200;

/** What makes a story long to read, in this order: nodes, things that go on from outside, events, and how long faults last. */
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

/** What a schedule is tried on. */
export interface Trial<N extends SimNode = SimNode> {
  readonly cluster: Cluster<N>;
  readonly check: RunCheck;
  /** Nodes without which the cluster makes no sense: shrinking leaves them (it may drop any, if not said). */
  readonly keep?: readonly string[];
  /** Whether `check` reads the run's `trace` (no, if not said). */
  readonly trace?: boolean;
}

/** What breaks the run of a schedule, if anything does, and how many steps the run took. */
export const runTrial = <N extends SimNode>(
  { cluster, check, trace = false }: Trial<N>,
  schedule: Schedule,
): { failing: FailingRun | undefined; steps: number } => {
  const run = simulate(cluster, schedule, { trace });
  const violation = run.failure ?? check(run);
  return { failing: violation && { schedule, violation, steps: run.steps }, steps: run.steps };
};

/**
 * The simplest schedule found that breaks the same rule, ending where the rule is broken: delta debugging
 * (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002) over faults, requests,
 * nodes and time, then a search for shorter runs with the same faults elsewhere. Deterministic: it stops after a
 * number of steps, not of seconds. `onSimpler` is told of each that is simpler than those before.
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
