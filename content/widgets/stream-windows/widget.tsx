import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { BarTable, type BarRow } from 'lockstep/figures/parts/bar-table.tsx';
import { Plot, type Mark } from 'lockstep/figures/parts/plot.tsx';
import { counted, duration } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { meanResultDelay, endS, knobs, simulate, windowS } from './model.ts';
import type { EventStatus, Simulation, State, TumblingWindow } from './model.ts';

const formatSeconds = (value: number) => duration(value, 3);
/** Formats a time as `12:01`, or as `12:01:05` if it has seconds. */
const formatClock = (at: number) => {
  const minutes = Math.floor(at / 60);
  const rest = at % 60;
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
        <Knob of={bind('wait')} label="Watermark delay" print={formatSeconds} />
        <Knob of={bind('late')} label="Allowed lateness" print={formatSeconds} />
        <Knob of={bind('at')} label="Time" print={formatClock} />
      </Knobs>
      <Diagram result={result} state={state} />
      <BarTable
        caption="One-minute windows"
        heads={['Window', 'emitted at', 'count']}
        rows={result.windows.map(windowRow)}
      />
      <FigureSummary>{summarise(result)}</FigureSummary>
    </WidgetFrame>
  );
}

const minutes = Array.from({ length: endS / windowS + 1 }, (_, index) => index * windowS);
const eventTimeAxis: Axis = {
  name: 'event time',
  min: 0,
  max: endS,
  ticks: minutes,
  print: formatClock,
};
const arrivalTimeAxis: Axis = {
  name: 'arrival time',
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
        Line: the watermark · dot: counted on time · green dot: corrects a result · ring: dropped. The higher
        a click is, the later it arrived.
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
        `The click from ${formatClock(event.eventTime)} arrived at ${formatClock(event.arrivalTime)} and ${event.status === 'dropped' ? 'was dropped' : 'corrected a result'}.`,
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
  const dropped = count('dropped', statuses);
  const corrects = count('corrects', statuses);
  const delay = meanResultDelay(windows);
  if (delay === undefined) return 'No window has closed yet, so there is no result.';
  const ready = `On average, a result is emitted ${formatSeconds(Math.round(delay))} after its window ends`;
  const lost = dropped
    ? `${dropped} of ${counted(processed.length, 'click')} arrived too late and ${dropped === 1 ? 'was' : 'were'} dropped`
    : 'no clicks were dropped';
  const corrections = corrects
    ? ` ${counted(corrects, 'click')} corrected a result that had already been emitted.`
    : '';
  return `${ready}, and ${lost}.${corrections}`;
}
