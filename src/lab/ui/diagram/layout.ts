import { graphlib, layout } from '@dagrejs/dagre';
import type { Design } from '../../model/design.ts';
import { boxSize } from './box-size.ts';

/** The centres of a design's boxes and the SVG paths of its calls, in px. */
export interface Layout {
  width: number;
  height: number;
  positions: Record<string, readonly [x: number, y: number]>;
  edges: { from: string; to: string; path: string }[];
}

/** Lays a design out from top to bottom, in the order of its calls. */
export function layOut({ parts }: Pick<Design, 'parts'>): Layout {
  const graph = new graphlib.Graph();
  graph.setGraph({ rankdir: 'TB', nodesep: 10, edgesep: 8, ranksep: 28 });
  for (const id of Object.keys(parts)) graph.setNode(id, { ...boxSize });
  for (const [from, { calls }] of Object.entries(parts)) {
    for (const { to } of calls) if (Object.hasOwn(parts, to)) graph.setEdge(from, to, {});
  }
  layout(graph);
  const nodes = graph.nodes().map((id) => ({ id, ...graph.node(id) }));
  const edges = graph.edges().map(({ v, w }) => ({ from: v, to: w, points: graph.edge(v, w).points }));
  // An edge can run outside the boxes.
  const xs = [
    ...nodes.flatMap(({ x }) => [x - boxSize.width / 2, x + boxSize.width / 2]),
    ...edges.flatMap(({ points }) => points.map((point: Point) => point.x)),
  ];
  const left = Math.min(...xs);
  return {
    width: Math.round(Math.max(...xs) - left),
    height: Math.round(Math.max(...nodes.map(({ y }) => y)) + boxSize.height / 2),
    positions: Object.fromEntries(nodes.map(({ id, x, y }) => [id, [Math.round(x - left), Math.round(y)]])),
    edges: edges.map(({ from, to, points }) => ({
      from,
      to,
      path: curve(points.map((point: Point) => ({ ...point, x: point.x - left }))),
    })),
  };
}

interface Point {
  x: number;
  y: number;
}

/** An SVG path with rounded corners, through the midpoints of the segments. */
function curve(points: readonly Point[]): string {
  const format = ({ x, y }: Point) => `${String(Math.round(x))} ${String(Math.round(y))}`;
  const middle = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  const [first, ...rest] = points;
  const last = rest.at(-1);
  if (!first || !last) return '';
  const bends = rest.slice(0, -1).map((point, index) => {
    const next = rest[index + 1] ?? last;
    return `Q${format(point)} ${format(next === last ? last : middle(point, next))}`;
  });
  return `M${format(first)}${bends.join('')}${bends.length === 0 ? `L${format(last)}` : ''}`;
}
