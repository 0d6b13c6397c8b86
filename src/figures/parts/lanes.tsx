import { placeOn, ticksOf, type Axis } from './axis.ts';
import type { Hue } from './plot.tsx';
import './plot.css';
import './lanes.css';

/** An interval in a lane. By convention `dashed` means waiting and `outline` means wasted work. */
export interface Span {
  from: number;
  to: number;
  hue: Hue;
  look?: 'bar' | 'line' | 'dashed' | 'outline';
}

/** An instant in a lane, drawn as a disc, a ring or a cross with an optional label. */
export interface Moment {
  at: number;
  hue: Hue;
  look?: 'disc' | 'ring' | 'cross';
  name?: string | undefined;
  /** The position of the label. Defaults to `above`. */
  side?: 'above' | 'below' | 'right';
}

export interface Lane {
  name: string;
  spans?: readonly Span[];
  moments?: readonly Moment[];
}

/** A message between lanes. It has no arrowhead, because time always runs from left to right. */
export interface Arrow {
  from: readonly [lane: number, at: number];
  to: readonly [lane: number, at: number];
  hue: Hue;
  dash?: boolean;
}

interface LanesProps {
  time: Axis;
  lanes: readonly Lane[];
  arrows?: readonly Arrow[];
  /** The text alternative for screen readers. */
  says: string;
  /** The height of one lane, in rem. */
  height?: number;
}

/** A swimlane chart: one lane per actor, time from left to right, and messages between the lanes. */
export function Lanes({ time, lanes, arrows = [], says, height = 1.3 }: LanesProps) {
  const gutter = Math.max(...lanes.map(({ name }) => name.length)) + 1;
  const x = (value: number) => Math.round(placeOn(time, value) * 100) / 100;
  return (
    <div class="lanes" role="img" aria-label={says} style={{ '--gutter': `${gutter}ch` }}>
      <div class="lanes-area" style={{ height: `${height * lanes.length}rem` }}>
        <svg viewBox={`0 0 100 ${lanes.length}`} preserveAspectRatio="none" aria-hidden="true">
          {ticksOf(time).map((tick) => (
            <path key={tick} class="plot-grid" d={`M${x(tick)} 0V${lanes.length}`} />
          ))}
          {lanes.map((lane, row) => (
            <LaneSpans key={lane.name} lane={lane} row={row} x={x} />
          ))}
          {arrows.map(({ from, to, hue, dash }, index) => (
            <path
              key={index}
              class={`lanes-arrow hue-${hue}${dash ? ' is-dashed' : ''}`}
              d={`M${x(from[1])} ${from[0] + 0.5}L${x(to[1])} ${to[0] + 0.5}`}
            />
          ))}
        </svg>
        {lanes.map((lane, row) => (
          <LaneLabels key={lane.name} lane={lane} top={((row + 0.5) / lanes.length) * 100} x={x} />
        ))}
        {ticksOf(time).map((tick, index) => (
          <span
            key={tick}
            class={`plot-x-tick${index % 2 ? ' is-spare' : ''}${x(tick) > 97 ? ' is-last' : ''}`}
            style={{ left: `${x(tick)}%` }}
          >
            {(time.print ?? String)(tick)}
          </span>
        ))}
      </div>
      {time.name && <p class="plot-x-name">{time.name}</p>}
    </div>
  );
}

interface LaneProps {
  lane: Lane;
  x: (time: number) => number;
}

function LaneSpans({ lane: { spans = [] }, row, x }: LaneProps & { row: number }) {
  return (
    <>
      <path class="lanes-rail" d={`M0 ${row + 0.5}H100`} />
      {spans.map(({ from, to, hue, look = 'bar' }, index) =>
        look === 'bar' || look === 'outline' ? (
          <rect
            key={index}
            class={`lanes-bar hue-${hue} is-${look}`}
            x={x(from)}
            y={row + 0.18}
            width={Math.max(0, x(to) - x(from))}
            height={0.64}
          />
        ) : (
          <path
            key={index}
            class={`lanes-line hue-${hue} is-${look}`}
            d={`M${x(from)} ${row + 0.5}H${x(to)}`}
          />
        ),
      )}
    </>
  );
}

function LaneLabels({ lane: { name, moments = [] }, top, x }: LaneProps & { top: number }) {
  return (
    <>
      <span class="lanes-name" style={{ top: `${top}%` }}>
        {name}
      </span>
      {moments.map(({ at, hue, look = 'disc', name: label, side = 'above' }, index) => (
        <span key={index} class={`hue-${hue}`}>
          <i class={`lanes-moment is-${look}`} style={{ left: `${x(at)}%`, top: `${top}%` }} />
          {label && (
            <b class={`plot-word is-${side}`} style={{ left: `${x(at)}%`, top: `${top}%` }}>
              {label}
            </b>
          )}
        </span>
      ))}
    </>
  );
}
