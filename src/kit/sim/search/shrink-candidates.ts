import type { Random } from '../../random.ts';
import { restrictTo, type Crash, type Fault } from '../fault.ts';
import type { Schedule } from '../schedule.ts';

const { ceil, floor, max } = Math;

interface ShrinkOptions {
  readonly rng: Random;
  /** Nodes that must not be removed. */
  readonly keep: readonly string[];
}

/** Bounds the search for an untried variation of a schedule that has few. */
const VARIATIONS = 100;
/** The shortest interval to remove, as a fraction of the run. */
const SHORTEST_CUT = 1 / 16;

/**
 * Yields the list with one range removed: first everything, then each half, and so on down to single items.
 */
function* withoutRanges<T>(items: readonly T[]): Generator<readonly T[]> {
  for (let size = items.length; size > 0; size = floor(size / 2))
    for (let from = 0; from < items.length; from += size)
      yield [...items.slice(0, from), ...items.slice(from + size)];
}

const withoutNode = (schedule: Schedule, removed: string): Schedule => {
  const nodes = schedule.nodes.filter((node) => node !== removed);
  const faults = schedule.faults?.flatMap((fault) => restrictTo(fault, nodes));
  const requests = schedule.requests?.filter(({ node }) => node !== removed);
  return { ...schedule, nodes, faults, requests };
};

function* simplifyMidway(fault: Crash, { after, within }: NonNullable<Crash['midway']>): Generator<Crash> {
  if (after > 1) yield { ...fault, midway: { after: ceil(after / 2), within } };
  if (within > 1) yield { ...fault, midway: { after, within: ceil(within / 2) } };
}

/** Yields shorter and simpler versions of a fault. */
function* simplifyFault(fault: Fault): Generator<Fault> {
  if (fault.kind === 'crash') {
    const { kept, midway, ...plain } = fault;
    if (kept !== undefined) yield { ...plain, ...(midway && { midway }) };
    if (midway) yield* simplifyMidway(fault, midway);
  }
  if (fault.kind === 'partition')
    for (const side of withoutRanges(fault.side)) if (side.length > 0) yield { ...fault, side };
  if (fault.for !== undefined && fault.for > 1)
    for (const part of [1 / 8, 1 / 2, 3 / 4]) yield { ...fault, for: ceil(fault.for * part) };
}

/** Removes an interval of time. Events inside it move to its start, and later events move earlier. */
const withoutInterval = (schedule: Schedule, from: number, length: number): Schedule => {
  const moved = (time: number) => (time <= from ? time : max(from, time - length));
  const cut = (fault: Fault): Fault => {
    const at = moved(fault.at);
    const lasts = (ms: number) => max(1, moved(fault.at + ms) - at);
    const shorter = { ...fault, at, ...(fault.for !== undefined && { for: lasts(fault.for) }) };
    if (shorter.kind !== 'crash' || !shorter.midway) return shorter;
    return { ...shorter, midway: { ...shorter.midway, within: lasts(shorter.midway.within) } };
  };
  return {
    ...schedule,
    until: moved(schedule.until),
    faults: schedule.faults?.map(cut),
    requests: schedule.requests?.map((request) => ({ ...request, at: moved(request.at) })),
  };
};

function* shorterRuns(schedule: Schedule): Generator<Schedule> {
  const { until } = schedule;
  for (let part = 1 / 2; part >= SHORTEST_CUT; part /= 2) {
    const length = floor(until * part);
    if (length === 0) return;
    for (let from = 0; from + length <= until; from += length) yield withoutInterval(schedule, from, length);
  }
}

function* fewerFaults(schedule: Schedule): Generator<Schedule> {
  for (const faults of withoutRanges(schedule.faults ?? [])) yield { ...schedule, faults };
}

function* fewerRequests(schedule: Schedule): Generator<Schedule> {
  for (const requests of withoutRanges(schedule.requests ?? [])) yield { ...schedule, requests };
}

function* fewerNodes(schedule: Schedule, { keep }: ShrinkOptions): Generator<Schedule> {
  const { nodes } = schedule;
  if (nodes.length < 2) return;
  for (const node of nodes) if (!keep.includes(node)) yield withoutNode(schedule, node);
}

function* simplerFaults(schedule: Schedule): Generator<Schedule> {
  const { faults = [] } = schedule;
  for (const fault of faults)
    for (const other of simplifyFault(fault))
      yield { ...schedule, faults: faults.map((old) => (old === fault ? other : old)) };
}

const withoutRandomNodes = (schedule: Schedule, { rng, keep }: ShrinkOptions): Schedule => {
  const free = rng.shuffle(schedule.nodes.filter((node) => !keep.includes(node)));
  const removed = free.slice(0, rng.int(0, max(0, schedule.nodes.length - 2)));
  return removed.reduce(withoutNode, schedule);
};

/** A similar schedule with another seed: fewer nodes, a shorter run, and some of the faults, mostly moved. */
const randomVariation = (schedule: Schedule, options: ShrinkOptions): Schedule => {
  const { rng } = options;
  const { nodes, faults = [], requests = [], ...rest } = withoutRandomNodes(schedule, options);
  const until = ceil(rest.until / 2 ** rng.int(0, 3));
  const moved = (fault: Fault): Fault => {
    if (fault.at <= until && rng.chance(0.3)) return fault;
    const time = {
      at: rng.int(0, until),
      ...(fault.for !== undefined && { for: rng.int(1, max(1, until)) }),
    };
    if (fault.kind !== 'crash' || !fault.midway) return { ...fault, ...time };
    if (rng.chance(0.3)) return { kind: 'crash', node: fault.node, ...time };
    return { ...fault, ...time, midway: { after: rng.int(1, 2 * fault.midway.after), within: until } };
  };
  return {
    seed: rng.int(0, 999),
    nodes,
    until,
    faults: faults.filter(() => rng.chance(0.7)).map(moved),
    requests: requests.filter(({ at }) => at <= until),
  };
};

function* variations(schedule: Schedule, options: ShrinkOptions): Generator<Schedule> {
  for (let i = 0; i < VARIATIONS; i++) yield randomVariation(schedule, options);
}

/** One way to simplify a schedule. */
export interface ShrinkPass {
  /** Yields the biggest simplification first. */
  readonly candidates: (schedule: Schedule, options: ShrinkOptions) => Iterable<Schedule>;
  /**
   * After this many failed attempts, the next pass gets its turn. Short turns spend the budget on the big
   * simplifications of every pass first, and each of those makes all later attempts cheaper.
   */
  readonly turn: number;
}

/** In the order in which they take turns. */
export const shrinkPasses: readonly ShrinkPass[] = [
  { candidates: fewerRequests, turn: 4 },
  { candidates: fewerFaults, turn: 4 },
  { candidates: fewerNodes, turn: 2 },
  { candidates: shorterRuns, turn: 3 },
  { candidates: simplerFaults, turn: 2 },
  { candidates: variations, turn: 24 },
];
