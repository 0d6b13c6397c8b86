import type { Crash } from '../fault.ts';
import type { World } from '../world.ts';
import { crashPoints } from './crash-points.ts';

/** Which crashes to try, starting in the next millisecond. */
export interface CrashWindow {
  /** The nodes that may crash, one per run. */
  readonly nodes: readonly string[];
  /** The length of the window, in ms. */
  readonly within: number;
  /** How long the crashed node stays down, in ms. At least 1. */
  readonly downFor: number;
}

/** Opens the window in which this run's crash happens. The world must have a trace. */
export type CrashMidway = (world: Pick<World, 'now' | 'inject' | 'run'>, window: CrashWindow) => void;

/** Runs the script without a crash, and lists the crash points in its window. */
const findCrashes = (script: (crashMidway: CrashMidway) => void): Crash[] => {
  const opened: [...Parameters<CrashMidway>, from: number][] = [];
  script((world, window) => opened.push([world, window, world.now()]));
  if (!opened[0]) throw new TypeError('the script never calls crashMidway: that would prove nothing');
  const [world, { nodes, within, downFor }, from] = opened[0];
  const { trace } = world.run();
  if (!trace) throw new TypeError('crashMidway needs a world that was started with { trace: true }');
  const unknown = nodes.find((node) => !trace.schedule.nodes.includes(node));
  if (unknown !== undefined) throw new RangeError(`there is no node '${unknown}'`);
  return crashPoints(trace, { downFor, isBuffered: true, isDistinct: true }).filter(
    ({ node, at }) => nodes.includes(node) && at > from && at <= from + within,
  );
};

/**
 * Runs a step-by-step test without a crash, and then once for each way in which a crash can interrupt the
 * work in a window: between any two writes, syncs, sends and replies, with any number of unsynced writes on
 * disk. The script starts a new world each time, and must take the same steps until the crash.
 *
 * It skips a crash that has the same outcome as an earlier one.
 */
export const atEveryCrash = (script: (crashMidway: CrashMidway) => void): void => {
  for (const crash of findCrashes(script)) script((world) => world.inject(crash));
};
