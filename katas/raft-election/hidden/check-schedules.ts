import { simulate, story, formatSchedule, formatTrace, traceWithCulprit } from 'lockstep/kit';
import type { RunCheck, Cluster, Schedule, SimNode } from 'lockstep/kit';

interface Runs<N extends SimNode> {
  readonly why: string;
  readonly check: RunCheck;
  readonly schedules: readonly Schedule[];
  readonly within: Cluster<N>;
}

/** A test body that runs the schedules in turn, and reports the first violation with the trace up to that point. */
export const checkSchedules = <N extends SimNode>({ why, check, schedules, within }: Runs<N>) =>
  story(why, (s) => {
    for (const schedule of schedules) {
      const run = simulate(within, schedule);
      const broken = run.failure ?? check(run);
      if (!broken) continue;
      const traced = simulate(within, { ...schedule, until: broken.at }, { trace: true });
      const trace = traceWithCulprit(traced, check(traced) ?? broken);
      for (const line of [...formatSchedule(schedule), ...formatTrace(trace)]) s.say(line);
      const { error, message, expected, received: actual } = broken;
      throw error ?? Object.assign(new Error(message), { expected, actual, trace });
    }
  });

export const seeded = (runs: number, scheduleOf: (seed: number) => Omit<Schedule, 'seed'>): Schedule[] =>
  Array.from({ length: runs }, (_, i) => ({ seed: i + 1, ...scheduleOf(i + 1) }));
