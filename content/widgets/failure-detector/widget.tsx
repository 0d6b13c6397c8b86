import { useMemo } from 'preact/hooks';
import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { counted, duration } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { durationMinutes } from './heartbeat-gaps.ts';
import { countFalseAlarms, knobs, detectionTime, downsample, monitor, type Heartbeat } from './model.ts';

const formatMs = (value: number) => duration(value / 1000, 2);

/** Ten minutes of measured heartbeats: the trade-off between false positives and detection time. */
export function FailureDetector(props: Start<typeof knobs>) {
  const widget = useWidget('failure-detector', knobs, props);
  const { state, bind, set } = widget;
  const heartbeats = useMemo(() => monitor(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Heartbeats from"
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
          label={state.rule === 'fixed' ? 'Declare dead after' : 'Timeout at a 100 ms average gap'}
          print={formatMs}
        />
      </Knobs>
      <GapPlot heartbeats={heartbeats} />
      <Readouts
        values={[
          ['false positives', countFalseAlarms(heartbeats)],
          ['detection time', formatMs(detectionTime(heartbeats))],
        ]}
      />
      <FigureSummary>{summarise(heartbeats)}</FigureSummary>
    </WidgetFrame>
  );
}

const bucketMs = 2_000;
const timeRange: Axis = {
  name: 'minutes',
  min: 0,
  max: durationMinutes * 60_000,
  print: (at) => String(at / 60_000),
};
const timeAxis: Axis = {
  ...timeRange,
  ticks: Array.from({ length: durationMinutes / 2 + 1 }, (_, two) => two * 120_000),
};
const gapRange: Axis = { name: 'longest gap', min: 50, max: 20_000, log: true, print: formatMs };
const gapAxis: Axis = { ...gapRange, ticks: [100, 1_000, 10_000] };

function GapPlot({ heartbeats }: { heartbeats: readonly Heartbeat[] }) {
  const all = downsample(heartbeats, bucketMs);
  const bars = (some: readonly Heartbeat[]) => some.map(({ at, gap }) => [at, at + bucketMs, gap] as const);
  const timeouts = all.map(({ at, timeout }): Point => [at, timeout]);
  const last = timeouts.at(-1)?.[1] ?? 0;
  const labelY = last > 5_000 ? last / 1.5 : last * 1.5; // next to the line and inside the plot
  const isFalseAlarm = (heartbeat: Heartbeat) => heartbeat.gap > heartbeat.timeout;
  return (
    <Plot
      x={timeAxis}
      y={gapAxis}
      height={13}
      says="The longest gap between heartbeats in each two-second window, and the timeout"
      marks={[
        { kind: 'bars', bars: bars(all.filter((heartbeat) => !isFalseAlarm(heartbeat))), hue: 'soft' },
        { kind: 'bars', bars: bars(all.filter(isFalseAlarm)), hue: 'other' },
        {
          kind: 'line',
          points: timeouts,
          hue: 'own',
          name: 'timeout',
          at: [timeRange.max, labelY],
          side: 'left',
        },
      ]}
    />
  );
}

function summarise(heartbeats: readonly Heartbeat[]): string {
  const alarms = countFalseAlarms(heartbeats);
  const found = `crash would be detected after ${formatMs(detectionTime(heartbeats))}`;
  if (alarms === 0) return `In ${durationMinutes} minutes there were no false positives. A ${found}.`;
  return `The process never crashed, but it was declared dead ${alarms === 1 ? 'once' : `${counted(alarms, 'time')}`} in ${durationMinutes} minutes. A real ${found}.`;
}
