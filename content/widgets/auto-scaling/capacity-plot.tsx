import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark, type Point } from 'lockstep/figures/parts/plot.tsx';
import { exact } from 'lockstep/figures/parts/quantity.ts';
import { serverCapacity, fixedFleet, type Sample, type State } from './model.ts';
import { summarise } from './summary.ts';

const formatTime = (minute: number): string =>
  `${Math.floor(minute / 60)}:${String(Math.round(minute % 60)).padStart(2, '0')}`;

const ticks: Readonly<Record<State['load'], readonly number[]>> = {
  sale: [600, 605, 610, 615, 620, 625, 630, 635, 640, 645, 650, 655],
  day: [0, 4, 8, 12, 16, 20].map((hour) => hour * 60),
  steady: [600, 615, 630, 645, 660, 675, 690, 705],
};
/** The minute at which the load and capacity labels are drawn: at the peak. */
const labelMinute: Readonly<Record<State['load'], number>> = { sale: 624, day: 1200, steady: 660 };

/** Plots load, capacity and rejected requests over the time of day. */
export function CapacityPlot({ state, samples }: { state: State; samples: readonly Sample[] }) {
  const { servers } = fixedFleet(samples, state);
  const x: Axis = {
    name: 'time of day',
    min: samples[0]?.minute ?? 0,
    max: samples.at(-1)?.minute ?? 1,
    ticks: ticks[state.load],
    print: formatTime,
  };
  const y: Axis = { name: 'requests per second', min: 0, max: axisMax(samples, servers), print: exact };
  const plotted = downsample(samples);
  const load = plotted.map(({ minute, load: value }): Point => [minute, value]);
  const maxRunning = Math.max(...samples.map(({ running }) => running));
  const labelSample = samples.find(({ minute }) => minute >= labelMinute[state.load]);
  return (
    <div>
      <Plot
        x={x}
        y={y}
        height={16}
        says={summarise(state, samples)}
        marks={[
          {
            kind: 'area',
            points: plotted.map(({ minute, load: value, rejected }) => [minute, value - rejected]),
            hue: 'soft',
          },
          {
            kind: 'rule',
            y: servers * serverCapacity,
            hue: 'third',
            dash: true,
            name: `fixed at ${servers}`,
            // During a sale, the rejected requests take up the left of the plot.
            at: [state.load === 'sale' ? x.max : x.min, servers * serverCapacity + y.max * 0.045],
            side: state.load === 'sale' ? 'left' : 'right',
          },
          {
            kind: 'line',
            points: load,
            hue: 'ink',
            name: 'load',
            at: [labelMinute[state.load], labelSample?.load ?? 0],
            side: 'below',
          },
          {
            kind: 'line',
            points: capacitySteps(samples),
            hue: 'own',
            name: 'capacity',
            at: [labelMinute[state.load], maxRunning * serverCapacity],
            side: 'above',
          },
          ...rejectionMarks(plotted, x, y),
        ]}
      />
      <p class="figure-key">
        Each server handles {serverCapacity} requests per second. Requests beyond the total capacity are
        rejected.
      </p>
    </div>
  );
}

/** A round maximum for the y-axis, above the load, the capacity and the fixed fleet. */
function axisMax(samples: readonly Sample[], servers: number): number {
  const highest = samples.map(({ load, running }) => Math.max(load, running * serverCapacity));
  const top = Math.max(servers * serverCapacity, ...highest) * 1.12;
  const step = top > 1000 ? 500 : 100;
  return Math.ceil(top / step) * step;
}

/** Keeps about 360 samples, which is enough for a smooth curve. */
function downsample(samples: readonly Sample[]): readonly Sample[] {
  const every = Math.ceil(samples.length / 360);
  return samples.filter((_, tick) => tick % every === 0 || tick === samples.length - 1);
}

/** The area between offered and served load, labelled where the most requests are rejected. */
function rejectionMarks(samples: readonly Sample[], x: Axis, y: Axis): Mark[] {
  const peakRejection = samples.reduce((worst, sample) =>
    sample.rejected > worst.rejected ? sample : worst,
  );
  const hasLabel = peakRejection.rejected > y.max * 0.02;
  const isEarly = peakRejection.minute < x.min + (x.max - x.min) / 4;
  const reversed = samples.toReversed();
  const outline: Point[] = [
    ...samples.map(({ minute, load }): Point => [minute, load]),
    ...reversed.map(({ minute, load, rejected }): Point => [minute, load - rejected]),
  ];
  const name = hasLabel ? 'rejected' : undefined;
  const at: Point = [peakRejection.minute, peakRejection.load];
  return [
    { kind: 'area', points: outline, hue: 'other', name, at, side: isEarly ? 'above' : 'left' },
    ...overloadSegments(samples).map((points): Mark => ({ kind: 'line', points, hue: 'other' })),
  ];
}

/** The segments of the load curve during which requests are rejected. */
function overloadSegments(samples: readonly Sample[]): Point[][] {
  const runs: Point[][] = [];
  let isOpen = false;
  for (const { minute, load, rejected } of samples) {
    if (rejected > 0 && !isOpen) runs.push([]);
    isOpen = rejected > 0;
    if (isOpen) runs.at(-1)?.push([minute, load]);
  }
  return runs;
}

/** Capacity as a step function, with a point before and after each change. */
function capacitySteps(samples: readonly Sample[]): Point[] {
  return samples.flatMap(({ minute, running }, tick): Point[] => {
    const before = samples[tick - 1]?.running;
    if (before === running && tick < samples.length - 1) return [];
    return [
      [minute, (before ?? running) * serverCapacity],
      [minute, running * serverCapacity],
    ];
  });
}
