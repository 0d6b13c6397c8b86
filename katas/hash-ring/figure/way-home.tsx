import { RING_SIZE } from './circle.ts';
import { BAND, INSIDE, arcsPath, pointAt } from './geometry.ts';
import { misplacedKeys } from './moves.ts';
import type { Trace } from './trace.ts';

const ARROW_RADIUS = INSIDE.from - 6;

/** An arrow from the first misplaced key, clockwise to the point of its correct owner. */
export function OwnerArrow({ trace }: { trace: Trace }) {
  const { places: positions, points, names, right: expected } = trace;
  const [key = -1] = misplacedKeys(trace);
  const [from, node] = [positions[key] ?? 0, names[expected[key] ?? -1]];
  const ownerPoints = points.filter((point) => point.node === node);
  const [first] = ownerPoints;
  if (!first) return null;
  const to = ownerPoints.find(({ at }) => at >= from)?.at ?? first.at + RING_SIZE;
  const [start, ...end] = [
    pointAt(from, INSIDE.to),
    pointAt(to, ARROW_RADIUS),
    pointAt(to, BAND.radius - BAND.width),
  ];
  return (
    <g class="ring-way">
      <path d={`M${start.join(' ')}L${pointAt(from, ARROW_RADIUS).join(' ')}`} />
      <path d={arcsPath([{ node: '', from, to }], ARROW_RADIUS)} />
      <path d={`M${end.map((point) => point.join(' ')).join('L')}`} marker-end="url(#ring-arrow)" />
      <marker
        id="ring-arrow"
        viewBox="0 0 8 8"
        refX="5"
        refY="4"
        markerWidth="5"
        markerHeight="5"
        orient="auto"
      >
        <path d="M0 0L8 4L0 8z" />
      </marker>
    </g>
  );
}
