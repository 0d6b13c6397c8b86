import type { Axis } from '../../../src/figures/parts/axis.ts';
import { BarTable, type BarRow } from '../../../src/figures/parts/bar-table.tsx';
import { Plot, type Mark } from '../../../src/figures/parts/plot.tsx';
import { counted, duration } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { delayOf, endS, knobs, play, windowS } from './model.ts';
import type { Fate, Outcome, State, Window } from './model.ts';

const seconds = (value: number) => duration(value, 3);
/** Formats a time as `12:01`, or as `12:01:05` if it has seconds. */
const clock = (at: number) => {
  const [minutes, rest] = [Math.floor(at / 60), at % 60];
  const two = (value: number) => String(value).padStart(2, '0');
  return `12:${two(minutes)}${rest ? `:${two(rest)}` : ''}`;
};

/**
 * Late and out-of-order clicks in one-minute windows: when each window closes, and which clicks are dropped.
 */
export function StreamWindows(start: Start<typeof knobs>) {
  const widget = useWidget('stream-windows', knobs, start);
  const { state, bind } = widget;
  const outcome = play(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('wait')} label="The watermark waits for" print={seconds} />
        <Knob of={bind('late')} label="Corrections for another" print={seconds} />
        <Knob of={bind('at')} label="Now" print={clock} />
      </Knobs>
      <Picture outcome={outcome} state={state} />
      <BarTable
        caption="The windows, one for each minute"
        heads={['Clicks of', 'result at', 'count']}
        rows={outcome.windows.map(rowOf)}
      />
      <Said>{sentence(outcome)}</Said>
    </WidgetFrame>
  );
}

const minutes = Array.from({ length: endS / windowS + 1 }, (_, index) => index * windowS);
const happened: Axis = { name: 'when the click happened', min: 0, max: endS, ticks: minutes, print: clock };
const arrived: Axis = { name: 'when it arrived', min: 0, max: endS, ticks: minutes, print: clock };

function Picture({ outcome: { seen, watermark }, state: { at } }: { outcome: Outcome; state: State }) {
  const stairs = watermark.flatMap(({ since, stands }, index) => [
    [stands, since] as const,
    [stands, watermark[index + 1]?.since ?? at] as const,
  ]);
  const marks: Mark[] = [
    ...minutes.slice(1, -1).map((x): Mark => ({ kind: 'rule', x, hue: 'soft', dash: true })),
    { kind: 'line', points: stairs.filter(([x]) => x >= 0), hue: 'ink' },
    ...seen.map((event): Mark => ({
      kind: 'dot',
      x: event.happened,
      y: event.arrived,
      hue: hues[event.fate],
      open: event.fate === 'dropped',
    })),
  ];
  return (
    <div>
      <Plot x={happened} y={arrived} marks={marks} says={told(seen)} height={17} />
      <p class="figure-key">
        Line: the watermark · disc: counted in time · green disc: corrects a result · ring: dropped. The
        higher a click is, the later it arrived.
      </p>
    </div>
  );
}

const hues = { counted: 'own', corrects: 'third', dropped: 'other' } as const;
const count = (fate: Fate, fates: readonly Fate[]) => fates.filter((one) => one === fate).length;

function told(seen: Outcome['seen']): string {
  const wrong = seen.filter(({ fate }) => fate !== 'counted');
  return [
    `${counted(seen.length, 'click')} arrived.`,
    ...wrong.map(
      (event) =>
        `The one of ${clock(event.happened)} arrived at ${clock(event.arrived)} and ${event.fate === 'dropped' ? 'was dropped' : 'corrected a result'}.`,
    ),
  ].join(' ');
}

function rowOf({ from, fates, closed }: Window): BarRow {
  const [inTime, corrects, dropped] = (['counted', 'corrects', 'dropped'] as const).map((fate) =>
    count(fate, fates),
  ) as [number, number, number];
  const most = 6;
  return {
    name: clock(from),
    cells: [
      closed === undefined ? 'still open' : clock(closed),
      `${inTime}${corrects ? `, then ${inTime + corrects}` : ''}${dropped ? `; ${dropped} dropped` : ''}`,
    ],
    bars: [
      { share: inTime / most, hue: 'own' },
      { share: corrects / most, hue: 'third' },
      { share: dropped / most, hue: 'other', look: 'hatched' },
    ],
  };
}

function sentence({ seen, windows }: Outcome): string {
  const fates = seen.map(({ fate }) => fate);
  const [dropped, corrects] = [count('dropped', fates), count('corrects', fates)];
  const delay = delayOf(windows);
  if (delay === undefined) return 'No window has closed yet, so there is no result.';
  const ready = `A result is there ${seconds(Math.round(delay))} after the end of its minute, on average`;
  const lost = dropped
    ? `${dropped} of ${counted(seen.length, 'click')} came too late and ${dropped === 1 ? 'is' : 'are'} missing`
    : 'no click is missing';
  const mended = corrects ? ` ${counted(corrects, 'click')} corrected a result that was out already.` : '';
  return `${ready}, and ${lost}.${mended}`;
}
