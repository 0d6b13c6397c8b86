import type { Position, Positions } from '../sheet/sheet-link.ts';
import { layOutGraph, type Point, type Size } from '../../diagram/graph-layout.ts';

/** The direction of the calls in an automatic layout: from left to right, or from top to bottom. */
export type Flow = 'LR' | 'TB';

/** Where a connection bends, and where its label is. Without them it is drawn directly. */
export interface Route {
  route: Point[];
  labelAt?: Point | undefined;
}

/** Text widths are estimated, so that a layout is the same before and after the fonts load. */
export const boxSize = (title: string): Size => ({
  width: Math.max(128, 8 * Math.ceil((42 + 7.6 * title.length) / 8)),
  height: 56,
});

export const labelSize = (lines: readonly string[]): Size => ({
  width: Math.round(4 + 5.6 * Math.max(...lines.map(({ length }) => length))),
  height: 4 + 15 * lines.length,
});

/** The distance between the centres of neighbouring boxes, with room for a label. */
const pitch = [216, 104] as const;

interface Box extends Size {
  id: string;
}

interface Arrow {
  id: string;
  to: string;
  lines: readonly string[];
}

/**
 * Gives every box a centre and every arrow a route. Boxes keep their `chosen` positions, and one that has none is
 * put beside its caller. Without `chosen`, the layout is automatic.
 */
export function place<B extends Box, A extends Arrow>(
  boxes: readonly B[],
  arrows: readonly A[],
  flow: Flow,
  chosen: Positions | undefined,
): { components: (B & Point)[]; connections: (A & Route)[] } {
  // In reverse, because dagre then puts a component's first callee first.
  const edges = arrows.toReversed().map(({ id, to, lines }) => ({ from: id, to, label: labelSize(lines) }));
  const graph = layOutGraph(boxes, edges, {
    rankdir: flow,
    nodesep: flow === 'LR' ? 34 : 16,
    edgesep: 14,
    ranksep: flow === 'LR' ? 24 : 30,
  });
  const automatic = (id: string): Position => [
    Math.round(graph.centreOf(id).x),
    Math.round(graph.centreOf(id).y),
  ];

  const centres = new Map<string, Position>();
  for (const { id } of boxes) {
    const position = chosen ? Object.hasOwn(chosen, id) && chosen[id] : automatic(id);
    if (position) centres.set(id, position);
  }
  for (const { id } of boxes.filter((box) => !centres.has(box.id))) {
    const caller = centres.get(arrows.find(({ to }) => to === id)?.id ?? '');
    centres.set(
      id,
      freePosition(caller ? [caller[0] + pitch[0], caller[1]] : automatic(id), [...centres.values()]),
    );
  }
  const isUnmoved = (id: string): boolean => String(centres.get(id)) === String(automatic(id));
  return {
    components: boxes.map((box) => {
      const [x, y] = centres.get(box.id) ?? [0, 0];
      return { ...box, x, y };
    }),
    connections: arrows.map((arrow) => {
      if (!isUnmoved(arrow.id) || !isUnmoved(arrow.to)) return { ...arrow, route: [] };
      const { points, x, y } = graph.edgeOf(arrow.id, arrow.to);
      return { ...arrow, route: points.slice(1, -1), labelAt: { x, y } };
    }),
  };
}

/** The nearest position at or below `wanted` where a box covers no other. */
function freePosition([x, y]: Position, taken: readonly Position[]): Position {
  const covers = taken.some((other) => Math.abs(other[0] - x) < 150 && Math.abs(other[1] - y) < 72);
  return covers ? freePosition([x, y + 24], taken) : [x, y];
}

/** Puts a component between two others, and moves the callee and everything beyond it if there is no room. */
export function placeBetween(positions: Positions, id: string, from: string, to: string): Positions {
  const [start, end] = [positions[from], positions[to]];
  if (!start || !end) return positions;
  const axis = Math.abs(end[0] - start[0]) >= Math.abs(end[1] - start[1]) ? 0 : 1;
  const direction = Math.sign(end[axis] - start[axis]);
  const shift = direction * Math.max(0, 2 * pitch[axis] - Math.abs(end[axis] - start[axis]));
  const move = ([x, y]: Position, by: number): Position => (axis === 0 ? [x + by, y] : [x, y + by]);
  const others = Object.entries(positions)
    .filter(([other]) => other !== id)
    .map(([other, at]) => [other, direction * (at[axis] - end[axis]) >= 0 ? move(at, shift) : at] as const);
  const middle = move([(start[0] + end[0]) / 2, (start[1] + end[1]) / 2], shift / 2);
  return {
    ...Object.fromEntries(others),
    [id]: freePosition(
      middle,
      others.map(([, at]) => at),
    ),
  };
}
