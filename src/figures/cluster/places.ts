/** A point in the cluster diagram. The origin is the centre, and both axes run from -50 to 50. */
export interface ClusterPoint {
  readonly x: number;
  readonly y: number;
}

/** The radius of the circle of nodes, and of one node. */
export const RADII = { ring: 38, node: 10.5 };

export type Places = ReadonlyMap<string, ClusterPoint>;

/** Arranges the nodes in a circle, with the first at the top. */
export const placesOf = (nodes: readonly string[]): Places =>
  new Map(
    nodes.map((node, i) => {
      const angle = (i / nodes.length) * 2 * Math.PI - Math.PI / 2;
      return [node, { x: RADII.ring * Math.cos(angle), y: RADII.ring * Math.sin(angle) }];
    }),
  );

/** Messages keep to the right of a link, so that opposite directions do not overlap. */
const sideOffset = 1.4;

/** The point at `progress` (0 to 1) from the edge of one node to the edge of another. */
export const between = (from: ClusterPoint, to: ClusterPoint, progress: number): ClusterPoint => {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const distance = RADII.node + progress * (length - 2 * RADII.node);
  const ux = dx / length;
  const uy = dy / length;
  return { x: from.x + ux * distance - uy * sideOffset, y: from.y + uy * distance + ux * sideOffset };
};
