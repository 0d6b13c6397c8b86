import { random, type Random } from '../random.ts';
import type { Fault, FaultKind } from './fault.ts';
import type { ClientRequest, Schedule } from './schedule.ts';

/** What random schedules are made of. */
export interface ScheduleOptions {
  /** The clusters to choose from, as names of nodes: `[3, 5].map(nodeNames)`. */
  readonly clusters: readonly (readonly string[])[];
  /** How long a run takes, in ms of virtual time. */
  readonly until: number;
  /** How long at the end of it nothing goes wrong, in ms (0 if not said). */
  readonly calm?: number;
  /** What may go wrong (everything, if not said). */
  readonly kinds?: readonly FaultKind[];
  /** At most how many faults (20 if not said). */
  readonly faults?: number;
  /**
   * About how long the cluster takes to notice that a node is gone, in ms (100 if not said): a third of the
   * faults are over in a tenth of it, a third last up to ten times as long.
   */
  readonly pace?: number;
  /** What clients ask for. */
  readonly requests?: (random: Random, nodes: readonly string[]) => readonly ClientRequest[];
}

/** All that can go wrong, and how often beside the others: what makes nodes forget and disagree comes most. */
const WEIGHTS: Readonly<Record<FaultKind, number>> = {
  crash: 6,
  partition: 2,
  cut: 2,
  delay: 2,
  pause: 4,
  slow: 1,
  drift: 1,
  loss: 1,
  duplication: 1,
};

/** Every kind of fault there is. */
export const faultKinds: readonly FaultKind[] = Object.freeze(Object.keys(WEIGHTS) as FaultKind[]);

/** What is settled for all faults of a schedule. */
interface FaultContext {
  readonly rng: Random;
  readonly nodes: readonly string[];
  readonly kinds: readonly FaultKind[];
  /** When all must be over, in ms. */
  readonly end: number;
  /** A blip, a spell and a long stretch, in ms: different mistakes show in each. */
  readonly durations: readonly number[];
  /** Faults come in bursts, for most mistakes take two or three that meet. Often all is new and nothing settled. */
  readonly bursts: readonly number[];
}

/** Some of the nodes, but never all, and in the order in which they are named. */
const subsetOf = (rng: Random, nodes: readonly string[]): string[] => {
  const chosen = new Set(rng.shuffle(nodes).slice(0, rng.int(1, Math.max(1, nodes.length - 1))));
  return nodes.filter((node) => chosen.has(node));
};

const percent = (rng: Random, low: number, high: number): number => rng.int(low, high) / 100;

interface Interval {
  readonly at: number;
  readonly for: number;
}

const drawInterval = ({ rng, end, durations, bursts }: FaultContext): Interval => {
  const at = Math.min(end - 1, rng.pick(bursts) + rng.int(0, rng.pick(durations)));
  return { at, for: rng.int(1, Math.min(rng.pick(durations), end - at)) };
};

/** Half of the crashes strike in the middle of the node's work, if it comes to that before the end. */
const drawCrash = ({ rng, end }: FaultContext, interval: Interval, node: string): Fault => {
  const torn = rng.chance(0.5) ? { kept: rng.int(1, 3) } : {};
  const within = end - interval.at - interval.for;
  const after = rng.int(1, rng.pick([4, 40]));
  const midway = rng.chance(0.5) && within > 0 ? { midway: { after, within } } : {};
  return { ...interval, kind: 'crash', node, ...midway, ...torn };
};

/** One node mostly; at times several at once: a rack loses power, a host freezes all of its guests. */
const victims = ({ rng, nodes }: FaultContext): readonly string[] => {
  if (rng.chance(0.6)) return [rng.pick(nodes)];
  return rng.chance(0.5) ? nodes : subsetOf(rng, nodes);
};

/** How late things may come, so that even what comes last comes before the calm. */
const drawLag = ({ rng, durations, end }: FaultContext, interval: Interval): number =>
  rng.int(1, Math.max(1, Math.min(rng.pick(durations), end - interval.at - interval.for)));

const drawFault = (context: FaultContext): Fault[] => {
  const { rng, nodes, kinds } = context;
  const [kind, interval, node] = [rng.pick(kinds), drawInterval(context), rng.pick(nodes)];
  switch (kind) {
    case 'crash':
      return victims(context).map((victim) => drawCrash(context, interval, victim));
    case 'pause':
      return victims(context).map((victim) => ({ ...interval, kind, node: victim }));
    case 'slow':
      return [{ ...interval, kind, node, by: drawLag(context, interval) }];
    case 'drift':
      return [{ ...interval, kind, node, rate: percent(rng, 70, 140) }];
    case 'partition':
      return [{ ...interval, kind, side: subsetOf(rng, nodes) }];
    case 'cut': {
      const from = subsetOf(rng, nodes);
      const others = nodes.filter((other) => !from.includes(other));
      return [{ ...interval, kind, from, to: rng.chance(0.5) ? others : subsetOf(rng, others) }];
    }
    case 'loss':
    case 'duplication':
      return [{ ...interval, kind, rate: percent(rng, 5, 60) }];
    case 'delay':
      return [{ ...interval, kind, upTo: drawLag(context, interval) }];
  }
};

/**
 * Half of the kinds, by chance: what is left out cannot mask what the others bring to light (Groce et al., "Swarm
 * Testing", 2012).
 */
const swarmOf = (rng: Random, kinds: readonly FaultKind[]): readonly FaultKind[] => {
  const swarm = kinds.filter(() => rng.chance(0.5));
  const chosen = swarm.length > 0 ? swarm : kinds;
  return chosen.flatMap((kind) => Array.from({ length: WEIGHTS[kind] }, () => kind));
};

const drawFaults = (rng: Random, nodes: readonly string[], options: ScheduleOptions): Fault[] => {
  const { until, calm = 0, kinds = faultKinds, faults = 20, pace = 100 } = options;
  const end = until - calm;
  if (end <= 0 || kinds.length === 0) return [];
  const bursts = [0, rng.int(0, end - 1), rng.int(0, end - 1)];
  const durations = [Math.ceil(pace / 10), pace, 10 * pace];
  const context = { rng, nodes, kinds: swarmOf(rng, kinds), end, bursts, durations };
  return Array.from({ length: rng.int(0, faults) }, () => drawFault(context)).flat();
};

/** Random schedules: the same seed gives the same schedule, and with it the same run. */
export const schedules =
  (options: ScheduleOptions) =>
  (seed: number): Schedule => {
    const rng = random(seed).fork('schedule');
    const nodes = rng.pick(options.clusters);
    const requests = options.requests?.(rng.fork('requests'), nodes);
    const faults = drawFaults(rng, nodes, options);
    return { seed, nodes, until: options.until, faults, ...(requests && { requests }) };
  };
