// Dotted version vectors (Preguiça et al., 2010).

/** For each coordinator, how many of its puts to one key are known. A client gets it as the context. */
export type VersionVector = Readonly<Record<string, number>>;

/** A value and its dot, which identifies the put: the coordinator `node`, and its `count` of puts to this key. */
export interface Sibling {
  readonly node: string;
  readonly count: number;
  readonly value: string;
}

/**
 * A replica's state for one key. If `seen` covers a dot that no sibling has, that value has been replaced.
 * A copy without siblings is a tombstone.
 */
export interface Copy {
  readonly seen: VersionVector;
  readonly siblings: readonly Sibling[];
}

export const EMPTY: Copy = { seen: {}, siblings: [] };

const dotOf = ({ node, count }: Sibling): string => `${node}:${count}`;
const covers = (copy: Copy, { node, count }: Sibling): boolean => count <= (copy.seen[node] ?? 0);
const hasSibling = (copy: Copy, sibling: Sibling): boolean =>
  copy.siblings.map(dotOf).includes(dotOf(sibling));

/** Combines two copies. It is commutative, associative and idempotent. */
export function merge(ours: Copy, theirs: Copy): Copy {
  const seen = { ...ours.seen };
  for (const [node, count] of Object.entries(theirs.seen)) seen[node] = Math.max(count, seen[node] ?? 0);
  // A sibling is obsolete if the other copy has seen it but no longer has it.
  const kept = ours.siblings.filter((sibling) => hasSibling(theirs, sibling) || !covers(theirs, sibling));
  const added = theirs.siblings.filter((sibling) => !covers(ours, sibling));
  return { seen, siblings: [...kept, ...added] };
}

/** Removes the siblings that `context` covers, and records it so that they cannot arrive later. */
export function discard(copy: Copy, context: VersionVector = {}): Copy {
  return merge(copy, { seen: context, siblings: [] });
}

/** Adds a value with the next dot of `node`. */
export function addSibling({ seen, siblings }: Copy, node: string, value: string): Copy {
  const count = (seen[node] ?? 0) + 1;
  return { seen: { ...seen, [node]: count }, siblings: [...siblings, { node, count, value }] };
}

export const valuesOf = (copy: Copy): string[] => copy.siblings.map(({ value }) => value);

/** A canonical string for comparing copies. A delete may change only the siblings, or only the vector. */
export function versionOf({ seen, siblings }: Copy): string {
  return JSON.stringify([Object.entries(seen).sort(), siblings.map(dotOf).sort()]);
}
