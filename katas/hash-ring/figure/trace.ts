import { buildPoints, ownerOf, type Member, type Point } from './circle.ts';
import { loadBound, BoundedLoadModel } from './bounded-loads.ts';

/** A node joins, or is given another weight; or it leaves. */
export type Change = { act: 'add'; node: string; weight: number } | { act: 'remove'; node: string };

/** A ring with `vnodes` points a node, told of `changes` in turn, and asked for so many keys. */
export interface Input {
  vnodes: number;
  keys: number;
  changes: readonly Change[];
  /** Bounds the loads: after so many changes all keys are placed, and `place` is asked in place of `get`. */
  placedAfter?: number;
}

/** What the figure asks of a ring; a `HashRing` has it, and more. */
export interface KeyRing {
  add(node: string, weight?: number): unknown;
  remove(node: string): unknown;
  get(key: string): unknown;
  place?(key: string): unknown;
}

/** The text of a key that the figure asks for. */
export const keyAt = (index: number): string => `key ${index}`;

/**
 * What came of it. A key is told by its index; its owner is an index into `names`, or -1 if the ring named no
 * node that there is.
 */
export interface Trace {
  /** The last change. */
  change?: Change;
  /** All that follow, each once. */
  names: string[];
  /** The nodes that there are, and the names of those that there were before the last change. */
  members: Member[];
  old: string[];
  points: Point[];
  /** Where each key lies. */
  places: number[];
  /** Whom the ring named for each key, before the last change and after it. */
  before: number[];
  after: number[];
  /** Whom it should have named after the last change. */
  right: number[];
  /** How many keys each member may hold, if loads are bounded. */
  bounds?: number[];
  /** A key that lies right on a node's point, where the ring named another node. */
  edge?: { key: string; node: string };
  /** What the code threw, and when. */
  broken?: string;
}

const applyChange = (members: readonly Member[], change: Change): Member[] => {
  const others = members.filter(({ node }) => node !== change.node);
  return change.act === 'add' ? [...others, { node: change.node, weight: change.weight }] : others;
};

/** The nodes after all changes, in the order of their names. */
export const membersAfter = (changes: readonly Change[]): Member[] =>
  changes.reduce<Member[]>(applyChange, []).sort((a, b) => (a.node < b.node ? -1 : 1));

type MakeRing = (hash: (text: string) => number) => KeyRing;

/**
 * Makes a ring, lets it live through the changes, and asks for all keys before the last change and after it. If the
 * code breaks, the trace is that of the changes before, with what was thrown.
 */
export function recordTrace(makeRing: MakeRing, hash: (text: string) => number, input: Input): Trace {
  const trace = runScenario(makeRing, hash, input);
  if (trace.broken === undefined || input.changes.length === 0) return trace;
  const { broken } = trace;
  return { ...recordTrace(makeRing, hash, { ...input, changes: input.changes.slice(0, -1) }), broken };
}

function runScenario(makeRing: MakeRing, hash: (text: string) => number, input: Input): Trace {
  const { vnodes, keys, changes, placedAfter } = input;
  const bounded = placedAfter !== undefined;
  const positionOf = (text: string) => Number(hash(text)) >>> 0;
  const keyTexts = Array.from({ length: keys }, (_, i) => keyAt(i));
  const members = membersAfter(changes);
  const old = membersAfter(changes.slice(0, -1)).map(({ node }) => node);
  const names = [...new Set([...old, ...members.map(({ node }) => node)])].sort();
  const points = buildPoints(members, vnodes, positionOf);
  const positions = keyTexts.map(positionOf);
  const owners = bounded
    ? boundedOwners(positions, input, positionOf)
    : positions.map((position) => ownerOf(points, position));
  const expected = owners.map((owner) => names.indexOf(owner ?? ''));
  const actual = { before: keyTexts.map(() => -1), after: keyTexts.map(() => -1) };
  const index = new Map<unknown, number>(names.map((name, i) => [name, i]));
  let edge: Trace['edge'];
  const broken = driveRing(makeRing, positionOf, input, (ring, when) => {
    const lookUp = (text: string) => (bounded ? ring.place?.(text) : ring.get(text));
    keyTexts.forEach((text, i) => (actual[when][i] = index.get(lookUp(text)) ?? -1));
    edge = findBoundaryFault(ring, members, (text) => ownerOf(points, positionOf(text)));
  });
  const change = changes.at(-1);
  return {
    ...(change && { change }),
    ...{ names, members, old, points, places: positions, right: expected, ...actual },
    ...(bounded && { bounds: members.map(({ node }) => loadBound(members, node, keys)) }),
    ...(edge && { edge }),
    ...(broken !== undefined && { broken }),
  };
}

/** The first key on a node's first point that the ring gives to another node; no key of the picture lies on a point. */
function findBoundaryFault(
  ring: KeyRing,
  members: readonly Member[],
  expectedOwner: (key: string) => string | undefined,
) {
  const keys = members.map(({ node }) => ({ key: `${node}#0`, node }));
  return keys.find(({ key, node }) => expectedOwner(key) === node && ring.get(key) !== node);
}

/** The change before which the ring is asked for the first time: with `get` the last, with `place` an earlier one. */
const firstLookupIndex = ({ changes, placedAfter = Infinity }: Input): number =>
  Math.max(0, Math.min(placedAfter, changes.length - 1));

/** Where the keys have to lie that are placed. */
function boundedOwners(positions: readonly number[], input: Input, positionOf: (text: string) => number) {
  const reference = new BoundedLoadModel(positions);
  for (let i = firstLookupIndex(input); i <= input.changes.length; i++) {
    const members = membersAfter(input.changes.slice(0, i));
    reference.rebalance({ members, points: buildPoints(members, input.vnodes, positionOf) });
  }
  return reference.owners;
}

/** Takes a ring through the changes; what it throws ends that, and is returned as a sentence. */
function driveRing(
  makeRing: MakeRing,
  hash: (text: string) => number,
  input: Input,
  lookUp: (ring: KeyRing, when: 'before' | 'after') => void,
): string | undefined {
  const lookupMethod = input.placedAfter === undefined ? 'get' : 'place';
  let currentCall = 'new HashRing';
  try {
    const ring = makeRing(hash);
    input.changes.forEach((change, i) => {
      if (i >= firstLookupIndex(input)) {
        currentCall = lookupMethod;
        lookUp(ring, 'before');
      }
      currentCall = `${change.act}('${change.node}')`;
      if (change.act === 'add') ring.add(change.node, change.weight);
      else ring.remove(change.node);
    });
    currentCall = lookupMethod;
    lookUp(ring, 'after');
    return undefined;
  } catch (error) {
    return `${currentCall} threw “${error instanceof Error ? error.message : String(error)}”`;
  }
}
