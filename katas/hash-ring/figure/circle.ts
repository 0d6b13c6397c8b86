/** The circle has this many places; 0 is at the top, and clockwise is upwards. */
export const RING_SIZE = 2 ** 32;

/** A point of a node. */
export interface Point {
  at: number;
  node: string;
}

/** A node as it was added last. */
export interface Member {
  node: string;
  weight: number;
}

/** How many points a node has. */
export const pointCount = (vnodes: number, weight: number): number =>
  Math.max(1, Math.round(vnodes * weight));

/** Where the points of all members have to lie, clockwise; of two in one place the lesser name comes first. */
export function buildPoints(
  members: readonly Member[],
  vnodes: number,
  positionOf: (text: string) => number,
): Point[] {
  const points = members.flatMap(({ node, weight }) =>
    Array.from({ length: pointCount(vnodes, weight) }, (_, i) => ({ at: positionOf(`${node}#${i}`), node })),
  );
  return points.sort((a, b) => a.at - b.at || (a.node < b.node ? -1 : 1));
}

/** The node of every point, once round the circle, beginning with the first at or after `place`. */
export function* ownersFrom(points: readonly Point[], position: number): Generator<string> {
  let [low, high] = [0, points.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((points[middle] as Point).at < position) low = middle + 1;
    else high = middle;
  }
  for (let i = 0; i < points.length; i++) yield (points[(low + i) % points.length] as Point).node;
}

/** The node that a place belongs to. */
export const ownerOf = (points: readonly Point[], position: number): string | undefined =>
  ownersFrom(points, position).next().value as string | undefined;

/** A stretch of the circle that belongs to one node; `to` may lie beyond `PLACES`, where it goes on at 0. */
export interface Arc {
  node: string;
  from: number;
  to: number;
}

/** Who owns what of the circle: each point the places since the point before it, neighbours of one node joined. */
export function ownedArcs(points: readonly Point[]): Arc[] {
  const last = points.at(-1);
  if (!last) return [];
  const arcs: Arc[] = [];
  let from = last.at - RING_SIZE;
  for (const { at, node } of points) {
    const previous = arcs.at(-1);
    if (previous?.node === node) previous.to = at;
    else if (at > from) arcs.push({ node, from, to: at });
    from = at;
  }
  return arcs;
}
