/** The immutable state of a consumer group. `null` means no owner or no commit. */
export interface Group {
  readonly generation: number;
  readonly members: readonly string[];
  /** The owner of each partition. */
  readonly owners: readonly (string | null)[];
  /** The committed offset of each partition. */
  readonly offsets: readonly (number | null)[];
}

export const emptyGroup = (partitions: number): Group => {
  const nothing = Array.from({ length: partitions }, () => null);
  return { generation: 0, members: [], owners: nothing, offsets: nothing };
};

/** Sticky assignment: balances the partitions across the members and moves as few as possible. */
export const rebalance = (owners: Group['owners'], members: readonly string[]): Group['owners'] => {
  const least = Math.floor(owners.length / members.length);
  let larger = owners.length % members.length; // This many members get one extra partition.
  const counts = new Map<string | null, number>(members.map((member) => [member, 0]));
  const mayKeep = (count = Infinity): boolean => count < least || (count === least && larger-- > 0);
  const give = (member: string | null): string | null => {
    counts.set(member, (counts.get(member) ?? 0) + 1);
    return member;
  };
  // First each owner keeps as many partitions as it may. Then the rest go to the least loaded members.
  const kept = owners.map((owner) => (mayKeep(counts.get(owner)) ? give(owner) : null));
  return kept.map((owner) => owner ?? (members.length === 0 ? null : give(leastLoaded(counts))));
};

const leastLoaded = (counts: ReadonlyMap<string | null, number>): string | null =>
  [...counts].reduce((a, b) => (b[1] < a[1] ? b : a))[0];
