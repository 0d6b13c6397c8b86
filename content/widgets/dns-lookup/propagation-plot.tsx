import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from 'lockstep/figures/parts/plot.tsx';
import { duration, percent } from 'lockstep/figures/parts/quantity.ts';
import { countLongTtl, countStale, resolvers, type State } from './change-model.ts';

interface PropagationPlotProps {
  state: State;
  /** For each resolver, the seconds after the change until the old address expires. */
  expiries: readonly number[];
  description: string;
}

/**
 * Plots the share of resolvers with the old address, and the share with a record cached under the long TTL.
 */
export function PropagationPlot({ state, expiries, description }: PropagationPlotProps) {
  const afterS = state.afterMin * 60;
  const x = timeAxis(state);
  const y: Axis = { name: 'share of resolvers', min: 0, max: 100, print: (value) => percent(value / 100) };
  const now = countStale(expiries, afterS);
  const lowered = loweredAt(state);
  const isLowered = lowered > x.min;
  return (
    <div>
      <Plot
        x={x}
        y={y}
        height={12}
        says={description}
        marks={[
          ...(isLowered ? longTtlMarks(state, lowered) : []),
          { kind: 'rule', x: 0, hue: 'ink' },
          { kind: 'line', points: staleCurve(expiries, x), hue: 'other' },
          { kind: 'dot', x: afterS, y: now, hue: 'other', open: true, name: `old address: ${now}\u00a0%` },
        ]}
      />
      {isLowered && (
        <p class="figure-key">
          Line: resolvers with the old address · dashes: those that cached it before the TTL was lowered
        </p>
      )}
    </div>
  );
}

/** When the TTL was lowered, in seconds relative to the change; `-Infinity` if it was not lowered. */
const loweredAt = ({ aheadMin, ttlS, lowS }: State): number =>
  aheadMin === 0 || lowS >= ttlS ? -Infinity : -aheadMin * 60;

/**
 * The time axis starts before the TTL was lowered, unless that was long ago, and ends after the records
 * expire.
 */
function timeAxis(state: State): Axis {
  const lowered = loweredAt(state);
  const end = Math.max(state.ttlS, state.afterMin * 60);
  const isVisible = -lowered <= 2 * end;
  return {
    name: 'time after the change',
    min: Math.min(-0.15 * end, isVisible ? 1.25 * lowered : 0),
    max: 1.15 * end,
    // Ordered so that narrow screens can drop every second tick. Labels that would overlap are left out.
    ticks: [0, end / 2, ...(isVisible && -lowered > 0.3 * end ? [lowered, end / 4] : []), end],
    print: (at) => (at === 0 ? 'change' : at === lowered ? 'lowered' : duration(at)),
  };
}

const longTtlMarks = (state: State, lowered: number): Mark[] => [
  { kind: 'rule', x: lowered, hue: 'soft', dash: true },
  {
    kind: 'line',
    points: [lowered, lowered + state.ttlS].map((at): Point => [at, countLongTtl(state, at)]),
    hue: 'soft',
    dash: true,
  },
];

/** A step curve of the resolvers with the old address, which drops by one at each expiry. */
const staleCurve = (expiries: readonly number[], { min, max }: Axis): Point[] => {
  const ends = expiries.filter((end) => end < max).sort((a, b) => a - b);
  const steps = ends.flatMap((end, expired): Point[] => [
    [end, resolvers - expired],
    [end, resolvers - expired - 1],
  ]);
  return [[min, resolvers], ...steps, [max, resolvers - ends.length]];
};
