import type { Change, Trace } from './trace.ts';

/** What the last change did to a key. */
export type KeyMove = 'stayed' | 'moved' | 'stray';

/** Classifies every key. A `stray` moved between two nodes that the change did not involve. */
export function classifyMoves(
  { names, before, after, bounds }: Trace,
  change: Change | undefined,
): KeyMove[] {
  const changedNode = change ? names.indexOf(change.node) : -1;
  return after.map((owner, i) => {
    const old = before[i] ?? -1;
    if (old < 0 || owner < 0 || old === owner) return 'stayed';
    // With bounded loads, a full node may pass its keys to any other node.
    return bounds || owner === changedNode || old === changedNode ? 'moved' : 'stray';
  });
}

export const count = <T>(items: readonly T[], predicate: (item: T, index: number) => boolean): number =>
  items.reduce((sum, item, index) => sum + Number(predicate(item, index)), 0);

/** The indices of the keys whose owner is not the expected one. */
export const misplacedKeys = ({ after, right: expected }: Trace): number[] =>
  [...after.keys()].filter((key) => after[key] !== expected[key]);

/** How many keys the same change would move under hash % n, with the nodes sorted by name. */
export function movedByModulo({ places: positions, members, old }: Trace): number {
  if (old.length === 0 || members.length === 0) return 0;
  return count(
    positions,
    (position) => old[position % old.length] !== members[position % members.length]?.node,
  );
}

/** The load of each member, in keys. */
export const loadsOf = ({ names, members, after }: Trace): number[] =>
  members.map(({ node }) => {
    const index = names.indexOf(node);
    return count(after, (owner) => owner === index);
  });

/** The largest load as a multiple of the mean over all members; 0 if there are none, or no keys. */
export function peakToMean(loads: readonly number[], keys: number): number {
  return loads.length === 0 || keys === 0 ? 0 : Math.max(...loads) / (keys / loads.length);
}
