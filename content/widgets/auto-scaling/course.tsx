import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from '../../../src/figures/parts/plot.tsx';
import { exact } from '../../../src/figures/parts/quantity.ts';
import { each, fixedFleet, type Moment, type State } from './model.ts';
import { sentence } from './say.ts';

const clock = (minute: number): string =>
  `${Math.floor(minute / 60)}:${String(Math.round(minute % 60)).padStart(2, '0')}`;

const ticks: Readonly<Record<State['load'], readonly number[]>> = {
  sale: [600, 605, 610, 615, 620, 625, 630, 635, 640, 645, 650, 655],
  day: [0, 4, 8, 12, 16, 20].map((hour) => hour * 60),
  steady: [600, 615, 630, 645, 660, 675, 690, 705],
};
/** The minute at which the load and capacity labels are drawn: at the peak. */
const wordsAt: Readonly<Record<State['load'], number>> = { sale: 624, day: 1200, steady: 660 };

/** Plots load, capacity and rejected requests over the time of day. */
export function Course({ state, moments }: { state: State; moments: readonly Moment[] }) {
  const { machines } = fixedFleet(moments, state);
  const x: Axis = {
    name: 'time of day',
    min: moments[0]?.minute ?? 0,
    max: moments.at(-1)?.minute ?? 1,
    ticks: ticks[state.load],
    print: clock,
  };
  const y: Axis = { name: 'requests a second', min: 0, max: topOf(moments, machines), print: exact };
  const some = thinned(moments);
  const load = some.map(({ minute, load: value }): Point => [minute, value]);
  const most = Math.max(...moments.map(({ running }) => running));
  const there = moments.find(({ minute }) => minute >= wordsAt[state.load]);
  return (
    <div>
      <Plot
        x={x}
        y={y}
        height={16}
        says={sentence(state, moments)}
        marks={[
          {
            kind: 'area',
            points: some.map(({ minute, load: value, refused }) => [minute, value - refused]),
            hue: 'soft',
          },
          {
            kind: 'rule',
            y: machines * each,
            hue: 'third',
            dash: true,
            name: `always ${machines}`,
            // During a sale, the rejected requests take up the left of the plot.
            at: [state.load === 'sale' ? x.max : x.min, machines * each + y.max * 0.045],
            side: state.load === 'sale' ? 'left' : 'right',
          },
          {
            kind: 'line',
            points: load,
            hue: 'ink',
            name: 'load',
            at: [wordsAt[state.load], there?.load ?? 0],
            side: 'below',
          },
          {
            kind: 'line',
            points: steps(moments),
            hue: 'own',
            name: 'capacity',
            at: [wordsAt[state.load], most * each],
            side: 'above',
          },
          ...refusals(some, x, y),
        ]}
      />
      <p class="figure-key">
        Each machine handles {each} requests a second. What is more than all of them can handle is refused.
      </p>
    </div>
  );
}

/** A round maximum for the y-axis, above the load, the capacity and the fixed fleet. */
function topOf(moments: readonly Moment[], machines: number): number {
  const highest = moments.map(({ load, running }) => Math.max(load, running * each));
  const top = Math.max(machines * each, ...highest) * 1.12;
  const step = top > 1000 ? 500 : 100;
  return Math.ceil(top / step) * step;
}

/** Keeps about 360 samples, which is enough for a smooth curve. */
function thinned(moments: readonly Moment[]): readonly Moment[] {
  const every = Math.ceil(moments.length / 360);
  return moments.filter((_, tick) => tick % every === 0 || tick === moments.length - 1);
}

/** The area between offered and served load, labelled where the most requests are rejected. */
function refusals(moments: readonly Moment[], x: Axis, y: Axis): Mark[] {
  const most = moments.reduce((worst, moment) => (moment.refused > worst.refused ? moment : worst));
  const isNamed = most.refused > y.max * 0.02;
  const isEarly = most.minute < x.min + (x.max - x.min) / 4;
  const back = moments.toReversed();
  const outline: Point[] = [
    ...moments.map(({ minute, load }): Point => [minute, load]),
    ...back.map(({ minute, load, refused }): Point => [minute, load - refused]),
  ];
  const name = isNamed ? 'refused' : undefined;
  const at: Point = [most.minute, most.load];
  return [
    { kind: 'area', points: outline, hue: 'other', name, at, side: isEarly ? 'above' : 'left' },
    ...runsOf(moments).map((points): Mark => ({ kind: 'line', points, hue: 'other' })),
  ];
}

/** The segments of the load curve during which requests are rejected. */
function runsOf(moments: readonly Moment[]): Point[][] {
  const runs: Point[][] = [];
  let isOpen = false;
  for (const { minute, load, refused } of moments) {
    if (refused > 0 && !isOpen) runs.push([]);
    isOpen = refused > 0;
    if (isOpen) runs.at(-1)?.push([minute, load]);
  }
  return runs;
}

/** Capacity as a step function, with a point before and after each change. */
function steps(moments: readonly Moment[]): Point[] {
  return moments.flatMap(({ minute, running }, tick): Point[] => {
    const before = moments[tick - 1]?.running;
    if (before === running && tick < moments.length - 1) return [];
    return [
      [minute, (before ?? running) * each],
      [minute, running * each],
    ];
  });
}
