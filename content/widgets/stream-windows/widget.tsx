import type { Axis } from '../../../src/figures/parts/axis.ts';
import { BarTable, type BarRow } from '../../../src/figures/parts/bar-table.tsx';
import { Plot, type Mark } from '../../../src/figures/parts/plot.tsx';
import { counted, duration } from '../../../src/figures/parts/quantity.ts';
import { FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { meanResultDelay, endS, knobs, simulate, windowS } from './model.ts';
import type { EventStatus, Simulation, State, TumblingWindow } from './model.ts';

const formatSeconds = (value: number) => duration(value, 3);
/** Formats a time as `12:01`, or as `12:01:05` if it has seconds. */
const formatClock = (at: number) => {
  const [minutes, rest] = [Math.floor(at / 60), at % 60];
  const pad = (value: number) => String(value).padStart(2, '0');
  return `12:${pad(minutes)}${rest ? `:${pad(rest)}` : ''}`;
};

/**
 * Late and out-of-order clicks in one-minute windows: when each window closes, and which clicks are dropped.
 */
export function StreamWindows(props: Start<typeof knobs>) {
  const widget = useWidget('stream-windows', knobs, props);
  const { state, bind } = widget;
  const result = simulate(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('wait')} label="The watermark waits for" print={formatSeconds} />
        <Knob of={bind('late')} label="Corrections for another" print={formatSeconds} />
        <Knob of={bind('at')} label="Now" print={formatClock} />
      </Knobs>
      <Diagram result={result} state={state} />
      <BarTable
        caption="The windows, one for each minute"
        heads={['Clicks of', 'result at', 'count']}
        rows={result.windows.map(windowRow)}
      />
      <FigureSummary>{summarise(result)}</FigureSummary>
    </WidgetFrame>
  );
}

const minutes = Array.from({ length: endS / windowS + 1 }, (_, index) => index * windowS);
const eventTimeAxis: Axis = {
  name: 'when the click happened',
  min: 0,
  max: endS,
  ticks: minutes,
  print: formatClock,
};
const arrivalTimeAxis: Axis = {
  name: 'when it arrived',
  min: 0,
  max: endS,
  ticks: minutes,
  print: formatClock,
};

function Diagram({ result: { processed, watermark }, state: { at } }: { result: Simulation; state: State }) {
  const watermarkSteps = watermark.flatMap(({ advancedAt, value }, index) => [
    [value, advancedAt] as const,
    [value, watermark[index + 1]?.advancedAt ?? at] as const,
  ]);
  const marks: Mark[] = [
    ...minutes.slice(1, -1).map((x): Mark => ({ kind: 'rule', x, hue: 'soft', dash: true })),
    { kind: 'line', points: watermarkSteps.filter(([x]) => x >= 0), hue: 'ink' },
    ...processed.map((event): Mark => ({
      kind: 'dot',
      x: event.eventTime,
      y: event.arrivalTime,
      hue: hues[event.status],
      open: event.status === 'dropped',
    })),
  ];
  return (
    <div>
      <Plot
        x={eventTimeAxis}
        y={arrivalTimeAxis}
        marks={marks}
        says={describeEvents(processed)}
        height={17}
      />
      <p class="figure-key">
        Line: the watermark · disc: counted in time · green disc: corrects a result · ring: dropped. The
        higher a click is, the later it arrived.
      </p>
    </div>
  );
}

const hues = { counted: 'own', corrects: 'third', dropped: 'other' } as const;
const count = (status: EventStatus, statuses: readonly EventStatus[]) =>
  statuses.filter((one) => one === status).length;

function describeEvents(processed: Simulation['processed']): string {
  const lateEvents = processed.filter(({ status }) => status !== 'counted');
  return [
    `${counted(processed.length, 'click')} arrived.`,
    ...lateEvents.map(
      (event) =>
        `The one of ${formatClock(event.eventTime)} arrived at ${formatClock(event.arrivalTime)} and ${event.status === 'dropped' ? 'was dropped' : 'corrected a result'}.`,
    ),
  ].join(' ');
}

function windowRow({ from, statuses, closedAt }: TumblingWindow): BarRow {
  const [inTime, corrects, dropped] = (['counted', 'corrects', 'dropped'] as const).map((status) =>
    count(status, statuses),
  ) as [number, number, number];
  const max = 6;
  return {
    name: formatClock(from),
    cells: [
      closedAt === undefined ? 'still open' : formatClock(closedAt),
      `${inTime}${corrects ? `, then ${inTime + corrects}` : ''}${dropped ? `; ${dropped} dropped` : ''}`,
    ],
    bars: [
      { share: inTime / max, hue: 'own' },
      { share: corrects / max, hue: 'third' },
      { share: dropped / max, hue: 'other', look: 'hatched' },
    ],
  };
}

function summarise({ processed, windows }: Simulation): string {
  const statuses = processed.map(({ status }) => status);
  const [dropped, corrects] = [count('dropped', statuses), count('corrects', statuses)];
  const delay = meanResultDelay(windows);
  if (delay === undefined) return 'No window has closed yet, so there is no result.';
  const ready = `A result is there ${formatSeconds(Math.round(delay))} after the end of its minute, on average`;
  const lost = dropped
    ? `${dropped} of ${counted(processed.length, 'click')} came too late and ${dropped === 1 ? 'is' : 'are'} missing`
    : 'no click is missing';
  const corrections = corrects
    ? ` ${counted(corrects, 'click')} corrected a result that was out already.`
    : '';
  return `${ready}, and ${lost}.${corrections}`;
}
