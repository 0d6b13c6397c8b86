import type { ReadonlySignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { Flight, Trace } from './trace.ts';

const ROW = 40;
const TOP = 26;
/** The x offset of the lane labels, in px. */
const NAMES = -52;
/** The minimum and maximum time span displayed, in ms. */
const [SHORTEST, LONGEST] = [400, 1_000];

/** The displayed time span, in ms. */
interface Window {
  readonly from: number;
  readonly to: number;
}

/**
 * Covers a short run entirely. For a longer one it surrounds the playback position and advances in half-
 * window steps.
 */
export const windowAround = (time: number, end: number): Window => {
  const length = Math.min(LONGEST, Math.max(SHORTEST, end * 1.05));
  if (end <= length) return { from: 0, to: length };
  const from = Math.max(0, Math.floor((time - length / 4) / (length / 2)) * (length / 2));
  return { from, to: from + length };
};

const percentIn =
  ({ from, to }: Window) =>
  (at: number): string =>
    `${(((at - from) / (to - from)) * 100).toFixed(2)}%`;

/** The server is the second lane: between two users, or after the first of three. */
const rowOf = (who: number): number => TOP + ROW * (who === 0 ? 0 : who + 1);
const SERVER = TOP + ROW;

interface DiagramProps {
  trace: Trace;
  people: readonly string[];
  time: ReadonlySignal<number>;
  onPick: (time: number) => void;
}

/** A space-time diagram: time runs left to right, with a lane per node and an arrow per message. */
export function Diagram({ trace, people, time, onPick }: DiagramProps) {
  const end = trace.brokenAt ?? trace.moments.at(-1)?.at ?? 0;
  const { from, to } = windowAround(time.value, end);
  const height = TOP + ROW * people.length + 22;
  const base = useMemo(
    () => <Drawn trace={trace} people={people} shown={{ from, to }} height={height} />,
    [trace, people, from, to],
  );
  const x = percentIn({ from, to })(Math.min(to, Math.max(from, time.value)));
  const pick = (event: PointerEvent & { currentTarget: SVGSVGElement }) => {
    const { left, width } = event.currentTarget.querySelector('.ot-lane line')?.getBoundingClientRect() ?? {};
    if (left === undefined || !width) return;
    onPick(Math.min(end, Math.max(0, from + ((event.clientX - left) / width) * (to - from))));
  };
  return (
    <svg class="ot-diagram" height={height} aria-hidden="true" onPointerDown={pick}>
      {base}
      <line class="ot-now" x1={x} x2={x} y1={8} y2={height - 16} />
    </svg>
  );
}

/** The first point at which something has gone permanently wrong. */
const alarmIn = ({ moments, flaw, brokenAt }: Trace): { at: number; label: string } | undefined => {
  if (flaw) return { at: moments[flaw.place]?.at ?? 0, label: flaw.label };
  const apart = moments.find(({ isDiverged }) => isDiverged);
  if (apart) return { at: apart.at, label: 'texts differ' };
  return brokenAt === undefined ? undefined : { at: brokenAt, label: 'the code threw' };
};

/** Puts a label to the right of its line, or to the left where there is no room. */
const beside = (at: number, { from, to }: Window) =>
  at - from < (to - from) / 2 ? { dx: 4 } : { dx: -4, 'text-anchor': 'end' as const };

interface DrawnProps {
  trace: Trace;
  people: readonly string[];
  shown: Window;
  height: number;
}

function Drawn({ trace, people, shown, height }: DrawnProps) {
  const x = percentIn(shown);
  const isIn = (at: number) => at >= shown.from && at <= shown.to;
  const ticks = [0, 1, 2, 3, 4].map((i) => Math.round(shown.from + ((shown.to - shown.from) * i) / 5));
  const alarm = alarmIn(trace);
  return (
    <g>
      {people.map((name, who) => (
        <Lane key={name} name={name} y={rowOf(who)} />
      ))}
      <Lane name="Server" y={SERVER} />
      {trace.flights
        .filter(({ sentAt, arrivesAt }) => arrivesAt >= shown.from && sentAt <= shown.to)
        .map((flight, i) => (
          <Arrow key={i} flight={flight} shown={shown} />
        ))}
      {ticks.map((at) => (
        <text key={at} class="ot-tick" x={x(at)} y={height - 2}>
          {at} ms
        </text>
      ))}
      {alarm && isIn(alarm.at) && (
        <g class="ot-alarmed">
          <line x1={x(alarm.at)} x2={x(alarm.at)} y1={8} y2={height - 16} />
          <text x={x(alarm.at)} y={9} {...beside(alarm.at, shown)}>
            ✕ {alarm.label}
          </text>
        </g>
      )}
    </g>
  );
}

function Lane({ name, y }: { name: string; y: number }) {
  return (
    <g class="ot-lane">
      <text x={NAMES} y={y + 4}>
        {name}
      </text>
      <line x1={0} x2="100%" y1={y} y2={y} />
    </g>
  );
}

/** A dot marks the send, a ring the arrival, and a cross the loss of a message. */
function Arrow({ flight, shown }: { flight: Flight; shown: Window }) {
  const { who, isUp, sentAt, arrivesAt, lostAt, author } = flight;
  const x = percentIn(shown);
  const [start, end] = isUp ? [rowOf(who), SERVER] : [SERVER, rowOf(who)];
  const stop = lostAt ?? arrivesAt;
  const y = start + ((end - start) * (stop - sentAt)) / (arrivesAt - sentAt);
  const inside = (at: number) => Math.min(shown.to, Math.max(shown.from, at));
  const yAt = (at: number) => start + ((y - start) * (at - sentAt)) / Math.max(1, stop - sentAt);
  const [from, to] = [inside(sentAt), inside(stop)];
  return (
    <g class="ot-arrow" data-author={author}>
      <line x1={x(from)} y1={yAt(from)} x2={x(to)} y2={yAt(to)} />
      {from === sentAt && <circle class="is-sent" cx={x(sentAt)} cy={start} r={3} />}
      {to === stop && lostAt === undefined && <circle cx={x(stop)} cy={y} r={3.5} />}
      {to === stop && lostAt !== undefined && (
        <text x={x(stop)} y={y + 5}>
          ✕
        </text>
      )}
    </g>
  );
}
