import { useMemo } from 'preact/hooks';
import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Plot, type Point } from '../../../src/figures/parts/plot.tsx';
import { counted, duration } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { minutes } from './measured.ts';
import { falseAlarms, knobs, noticedAfter, stretches, watch, type Beat } from './model.ts';

const ms = (value: number) => duration(value / 1000, 2);

/** Ten minutes of measured heartbeats: the trade-off between false alarms and detection time. */
export function FailureDetector(start: Start<typeof knobs>) {
  const widget = useWidget('failure-detector', knobs, start);
  const { state, bind, set } = widget;
  const beats = useMemo(() => watch(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Heartbeats of"
        options={[
          ['busy', 'a busy process'],
          ['quiet', 'an idle one'],
        ]}
        value={state.process}
        onChange={(process) => set({ process })}
      />
      <Choice
        label="Timeout"
        options={[
          ['fixed', 'fixed'],
          ['adaptive', 'adapts to the average gap'],
        ]}
        value={state.rule}
        onChange={(rule) => set({ rule })}
      />
      <Knobs>
        <Knob
          of={bind('timeoutMs')}
          label={state.rule === 'fixed' ? 'Dead after a silence of' : 'Dead after, at 100 ms a heartbeat'}
          print={ms}
        />
      </Knobs>
      <Silences beats={beats} />
      <Readouts
        values={[
          ['false alarms', falseAlarms(beats)],
          ['a death is noticed after', ms(noticedAfter(beats))],
        ]}
      />
      <Said>{sentence(beats)}</Said>
    </WidgetFrame>
  );
}

const stretchMs = 2_000;
const time: Axis = { name: 'minutes', min: 0, max: minutes * 60_000, print: (at) => String(at / 60_000) };
const clock: Axis = { ...time, ticks: Array.from({ length: minutes / 2 + 1 }, (_, two) => two * 120_000) };
const silence: Axis = { name: 'longest silence', min: 50, max: 20_000, log: true, print: ms };
const heard: Axis = { ...silence, ticks: [100, 1_000, 10_000] };

function Silences({ beats }: { beats: readonly Beat[] }) {
  const all = stretches(beats, stretchMs);
  const bars = (some: readonly Beat[]) => some.map(({ at, gap }) => [at, at + stretchMs, gap] as const);
  const limits = all.map(({ at, limit }): Point => [at, limit]);
  const last = limits.at(-1)?.[1] ?? 0;
  const nameAt = last > 5_000 ? last / 1.5 : last * 1.5; // next to the line and inside the plot
  const late = (one: Beat) => one.gap > one.limit;
  return (
    <Plot
      x={clock}
      y={heard}
      height={13}
      says="The longest silence between two heartbeats in every two seconds, and the timeout"
      marks={[
        { kind: 'bars', bars: bars(all.filter((one) => !late(one))), hue: 'soft' },
        { kind: 'bars', bars: bars(all.filter(late)), hue: 'other' },
        {
          kind: 'line',
          points: limits,
          hue: 'own',
          name: 'timeout',
          at: [time.max, nameAt],
          side: 'left',
        },
      ]}
    />
  );
}

function sentence(beats: readonly Beat[]): string {
  const alarms = falseAlarms(beats);
  const found = `a real death would be noticed after ${ms(noticedAfter(beats))}`;
  if (alarms === 0) return `In ${minutes} minutes there was no false alarm, and ${found}.`;
  return `The process lived all the time, and was taken for dead ${alarms === 1 ? 'once' : `${counted(alarms, 'time')}`} in ${minutes} minutes; ${found}.`;
}
