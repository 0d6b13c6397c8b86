import { ownedArcs } from './circle.ts';
import { cssColour } from './colours.ts';
import { BAND, arcsPath, pointAt, SIDE } from './geometry.ts';
import { KeyCloud } from './key-cloud.tsx';
import type { Change, Trace } from './trace.ts';
import { OwnerArrow } from './way-home.tsx';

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
