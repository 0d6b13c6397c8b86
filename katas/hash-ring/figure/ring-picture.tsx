import { ownedArcs, RING_SIZE } from './circle.ts';
import { cssColour } from './colours.ts';
import { arcsPath, BAND, INSIDE, pointAt, SIDE } from './geometry.ts';
import { KeyCloud } from './key-cloud.tsx';
import { misplacedKeys } from './moves.ts';
import type { Change, Trace } from './trace.ts';

/** With more points than this, none is labelled. */
const MAX_LABELLED_POINTS = 24;

/** Draws the ring coloured by owner, its virtual nodes and keys, and the share of moved keys in the centre. */
export function RingPicture({
  trace,
  change,
  moved,
}: {
  trace: Trace;
  change: Change | undefined;
  moved: number;
}) {
  const { members, points, after } = trace;
  const arcs = ownedArcs(points);
  const percent = after.length === 0 ? 0 : (100 * moved) / after.length;
  return (
    <div class="ring-picture">
      <svg viewBox={`0 0 ${SIDE} ${SIDE}`} aria-hidden="true">
        {members.map(({ node }) => (
          <path
            key={node}
            class="ring-band"
            d={arcsPath(
              arcs.filter((arc) => arc.node === node),
              BAND.radius,
            )}
            stroke={cssColour(node)}
            stroke-width={BAND.width}
          />
        ))}
        {points.length <= MAX_LABELLED_POINTS && points.map((point, i) => <PointLabel key={i} {...point} />)}
        <text class="ring-number" x={SIDE / 2} y={SIDE / 2}>
          {percent.toFixed(percent > 0 && percent < 10 ? 1 : 0)} %
        </text>
        <text class="ring-unit" x={SIDE / 2} y={SIDE / 2 + 20}>
          of the keys moved
        </text>
      </svg>
      <KeyCloud trace={trace} change={change} />
      <svg viewBox={`0 0 ${SIDE} ${SIDE}`} aria-hidden="true">
        <OwnerArrow trace={trace} />
      </svg>
    </div>
  );
}

function PointLabel({ at, node }: { at: number; node: string }) {
  const [x, y] = pointAt(at, BAND.radius);
  return (
    <g>
      <circle class="ring-point" cx={x} cy={y} r={10} stroke={cssColour(node)} />
      <text class="ring-letter" x={x} y={y + 4.5}>
        {node}
      </text>
    </g>
  );
}

const ARROW_RADIUS = INSIDE.from - 6;

/** An arrow from the first misplaced key, clockwise to the point of its correct owner. */
function OwnerArrow({ trace }: { trace: Trace }) {
  const { places: positions, points, names, right: expected } = trace;
  const [key = -1] = misplacedKeys(trace);
  const from = positions[key] ?? 0;
  const node = names[expected[key] ?? -1];
  const ownerPoints = points.filter((point) => point.node === node);
  const [first] = ownerPoints;
  if (!first) return null;
  const to = ownerPoints.find(({ at }) => at >= from)?.at ?? first.at + RING_SIZE;
  const start = pointAt(from, INSIDE.to);
  const end = [pointAt(to, ARROW_RADIUS), pointAt(to, BAND.radius - BAND.width)];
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
